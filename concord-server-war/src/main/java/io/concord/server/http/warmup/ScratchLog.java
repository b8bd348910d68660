package io.concord.server.http.warmup;

import io.concord.core.command.Command;
import io.concord.core.command.CommandCodec;
import io.concord.core.format.Format;
import io.concord.core.format.FormatVersions;
import io.concord.core.operation.Reply;
import io.concord.core.state.Keyspace;
import io.concord.core.state.KeyspaceView;
import io.concord.server.service.Deadline;
import io.concord.server.service.ReplicatedLog;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A log for the warm-up. It applies commands to a state of its own, which exists only in this node's memory. */
final class ScratchLog implements ReplicatedLog {
    private final Keyspace keyspace = new Keyspace();
    private final long startNanos = System.nanoTime();

    @Override
    public CompletionStage<Reply> append(Command command, Deadline deadline) {
        // Encoded and decoded as in the real log, so that the JVM loads this code, too.
        var versions = FormatVersions.CURRENT;
        var encoded = CommandCodec.encode(command, versions.at(versions.newestLevel(), Format.COMMAND));
        return CompletableFuture.completedFuture(apply(CommandCodec.decode(encoded)));
    }

    private synchronized Reply apply(Command command) {
        return keyspace.apply(clusterTimeMillis(), command).reply();
    }

    @Override
    public CompletionStage<KeyspaceView> linearizableView(Deadline deadline) {
        return CompletableFuture.completedFuture(keyspace.view());
    }

    @Override
    public KeyspaceView localView() {
        return keyspace.view();
    }

    @Override
    public KeyspaceView staleView() {
        return keyspace.view();
    }

    @Override
    public void onApplied(Runnable listener) {
        // No request of the warm-up waits for this event.
    }

    @Override
    public void onStopped(Runnable listener) {
        // No request of the warm-up waits for this event.
    }

    @Override
    public long clusterTimeMillis() {
        return (System.nanoTime() - startNanos) / 1_000_000;
    }

    @Override
    public boolean knowsClusterTime() {
        return true;
    }
}
