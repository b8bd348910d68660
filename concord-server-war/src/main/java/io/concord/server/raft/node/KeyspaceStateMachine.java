package io.concord.server.raft.node;

import io.concord.core.format.Format;
import io.concord.core.operation.Reply;
import io.concord.core.state.Keyspace;
import io.concord.core.state.KeyspaceView;
import io.concord.raft.replica.StateMachine;
import io.concord.server.raft.requests.AppliedTime;
import io.concord.server.raft.requests.Formats;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.LongConsumer;

/**
 * Applies the encoded commands of the log to the keyspace. If a command cannot be applied (an unknown format, a defect), an
 * exception stops the node; otherwise this replica would differ from the others.
 */
final class KeyspaceStateMachine implements StateMachine {
    private final Keyspace keyspace;
    private final Formats formats;
    private final AppliedTime time;
    private final LongConsumer applyNanos;

    KeyspaceStateMachine(Keyspace keyspace, Formats formats, AppliedTime time, LongConsumer applyNanos) {
        this.keyspace = keyspace;
        this.formats = formats;
        this.time = time;
        this.applyNanos = applyNanos;
    }

    @Override
    public Reply apply(long index, long timeMillis, byte[] command) {
        var start = System.nanoTime();
        var applied = keyspace.apply(timeMillis, formats.decoder().apply(command));
        time.applied(timeMillis);
        applyNanos.accept(System.nanoTime() - start);
        return applied.reply();
    }

    @Override
    public void pass(long timeMillis) {
        time.applied(timeMillis);
    }

    @Override
    public Frozen freeze(int formatLevel) {
        return new FrozenView(keyspace.view(), formats.versions().at(formatLevel, Format.SNAPSHOT));
    }

    @Override
    public void restore(InputStream in) throws IOException {
        keyspace.restore(in, formats.versions());
        time.applied(keyspace.view().timeMillis());
    }

    private record FrozenView(KeyspaceView view, int version) implements Frozen {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            view.writeTo(out, version);
        }

        @Override
        public byte[] digest() {
            return view.digest(version);
        }
    }
}
