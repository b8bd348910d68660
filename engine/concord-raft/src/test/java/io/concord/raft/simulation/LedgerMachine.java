package io.concord.raft.simulation;

import io.concord.core.command.Command;
import io.concord.core.command.Origin;
import io.concord.core.model.Author;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.RequestId;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Operation;
import io.concord.core.state.Keyspace;
import io.concord.core.state.KeyspaceView;
import io.concord.raft.replica.TimedStateMachine;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A state that depends on every command and its index, and reports each command to the ledger. The product's own keyspace decides
 * whether a command takes effect, because it remembers requests: each command is a write with the request id of its client.
 */
final class LedgerMachine implements TimedStateMachine {
    private static final Author AUTHOR = new Author("", "alice");
    private static final Operation INCREMENT =
            new DataOperation.Increment(new EntryName(Namespace.DEFAULT, new Key("counter")), 1, 0, Expiry.never());

    /** Size of additional data, which makes some snapshots several pieces long. */
    private final int ballastBytes;

    private final String member;
    private final Ledger ledger;
    private final boolean remembering;
    private final Keyspace keyspace = new Keyspace();
    private long at;
    private long timeMillis;
    private long index;
    private long state;
    private final AtomicInteger unread = new AtomicInteger();

    /** @param remembering if false, every retry counts as a new request: a planted bug */
    LedgerMachine(String member, Ledger ledger, int ballastBytes, boolean remembering) {
        this.member = member;
        this.ledger = ledger;
        this.ballastBytes = ballastBytes;
        this.remembering = remembering;
    }

    long index() {
        return index;
    }

    /** Returns a command whose bytes all depend on its id. */
    static byte[] command(long id, int bytes) {
        var command = new byte[Math.max(Long.BYTES, bytes)];
        Arrays.fill(command, (byte) id);
        ByteBuffer.wrap(command).putLong(id);
        return command;
    }

    @Override
    public byte[] apply(byte[] command, int offset, int length, boolean answers) {
        var id = ByteBuffer.wrap(command).getLong();
        index = at;
        ledger.applied(member, at, id);
        ledger.stamps().applied(member, at, timeMillis);
        if (!keyspace.apply(timeMillis, write(id)).reply().replayed()) {
            ledger.tookEffect(member, at, id);
        }
        state = ((state * 31 + Arrays.hashCode(command)) * 31 + at) * 31 + timeMillis;
        state = state * 31 + keyspace.view().revision();
        ledger.state(member, at, state);
        return new byte[0];
    }

    @Override
    public void advance(long next, long nextMillis, int formatLevel) {
        at = next;
        timeMillis = nextMillis;
    }

    private Command write(long id) {
        var request = remembering ? "r" + id : "r" + id + "-at-" + at;
        return new Command.Write(
                new Origin(AUTHOR, new RequestId(request), 1, 1), Command.Write.NO_DEADLINE, INCREMENT);
    }

    /** A member with a large state has no memory for changes during a snapshot. */
    @Override
    public boolean isPaused() {
        return ballastBytes > 1_000 && unread.get() > 0;
    }

    @Override
    public Frozen freeze(int formatLevel) {
        unread.incrementAndGet();
        return new FrozenState(index, state, keyspace.view(), ballastBytes, unread);
    }

    @Override
    public void writeContentTo(DataOutput out) throws IOException {
        freeze(1).writeTo((OutputStream) out);
    }

    @Override
    public void readContentFrom(DataInput in) throws IOException {
        var data = (DataInputStream) in;
        index = data.readLong();
        state = data.readLong();
        data.readNBytes(data.readInt());
        keyspace.restore(data);
        if (index > 0) {
            ledger.state(member, index, state);
        }
    }

    private record FrozenState(long index, long state, KeyspaceView view, int ballastBytes, AtomicInteger unread)
            implements Frozen {
        @Override
        public void discard() {
            unread.decrementAndGet();
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            discard();
            var data = new DataOutputStream(out);
            data.writeLong(index);
            data.writeLong(state);
            data.writeInt(ballastBytes);
            data.write(new byte[ballastBytes]);
            view.writeTo(data);
            data.flush();
        }

        @Override
        public byte[] digest() {
            discard();
            return ByteBuffer.allocate(Long.BYTES).putLong(state).array();
        }
    }
}
