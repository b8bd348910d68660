package io.concord.server.service;

import io.concord.core.command.Command;
import io.concord.core.command.CommandCodec;
import io.concord.core.format.Format;
import io.concord.core.format.FormatVersions;
import io.concord.core.operation.Reply;
import io.concord.core.state.Keyspace;
import io.concord.core.state.KeyspaceView;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** A log for the requests of the warm-up. It applies commands to a state of its own, which exists only in this node's memory. */
final class ScratchLog implements ReplicatedLog {
    private final Keyspace keyspace = new Keyspace();
    private final long startNanos = System.nanoTime();
    private final Function<Deadline, CompletionStage<?>> roundTrip;

    /** @param roundTrip precedes each write and each linearizable read */
    ScratchLog(Function<Deadline, CompletionStage<?>> roundTrip) {
        this.roundTrip = roundTrip;
    }

    @Override
    public CompletionStage<Reply> append(Command command, Deadline deadline) {
        // Encoded and decoded as in the real log, so that the JVM compiles this code, too.
        var versions = FormatVersions.CURRENT;
        var encoded = CommandCodec.encode(command, versions.at(versions.newestLevel(), Format.COMMAND));
        return roundTrip.apply(deadline).thenApply(done -> apply(CommandCodec.decode(encoded)));
    }

    private synchronized Reply apply(Command command) {
        return keyspace.apply(clusterTimeMillis(), command).reply();
    }

    @Override
    public CompletionStage<KeyspaceView> linearizableView(Deadline deadline) {
        return roundTrip.apply(deadline).thenApply(done -> keyspace.view());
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
        throw new UnsupportedOperationException("the warm-up has no watches");
    }

    @Override
    public void onStopped(Runnable listener) {
        throw new UnsupportedOperationException("the warm-up has no watches");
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
