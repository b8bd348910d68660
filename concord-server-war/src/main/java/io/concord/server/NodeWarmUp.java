package io.concord.server;

import io.concord.server.config.NodeConfig;
import io.concord.server.config.ReadBarrier;
import io.concord.server.http.callers.WarmUpToken;
import io.concord.server.http.warmup.WarmUp;
import io.concord.server.raft.node.RaftNode;
import io.concord.server.service.ScratchStore;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The requests that a node sends to itself after its start, and the store that serves them. */
record NodeWarmUp(WarmUp requests, ScratchStore store) {
    static NodeWarmUp start(NodeConfig config, RaftNode node, WarmUpToken token) {
        BooleanSupplier hasJoined = () -> node.cluster().status().confirmed();
        // The other read barrier would write entries to the log.
        var mayAskMembers = config.raft().readBarrier() == ReadBarrier.READ_INDEX;
        var store = new ScratchStore(deadline -> mayAskMembers && hasJoined.getAsBoolean()
                ? node.log().linearizableView(deadline)
                : CompletableFuture.completedFuture(null));
        var requests = new WarmUp(config.warmUp(), token, hasJoined);
        requests.start();
        return new NodeWarmUp(requests, store);
    }
}
