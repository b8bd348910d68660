package io.concord.server.raft.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.concord.raft.replica.TimedStateMachine;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jgroups.raft.StateMachine;
import org.jspecify.annotations.Nullable;

/**
 * Runs a state machine that has only the interface of JGroups-raft, by the rules of that library. It may answer null. An exception
 * fails the command and not the member. A snapshot stops it until its state is copied into memory.
 */
record PlainMachine(StateMachine machine) implements TimedStateMachine {
    // The first byte of an answer, which may travel to another member.
    private static final byte NULL = 0;
    private static final byte BYTES = 1;
    private static final byte FAILURE = 2;

    /** Returns the state machine's own answer, given one of {@link #apply}. */
    static byte @Nullable [] unwrap(byte[] answer) {
        var content = Arrays.copyOfRange(answer, 1, answer.length);
        if (answer[0] == FAILURE) {
            throw new IllegalStateException("the state machine has failed with " + new String(content, UTF_8));
        }
        return answer[0] == NULL ? null : content;
    }

    @Override
    public byte[] apply(byte[] command, int offset, int length, boolean answers) {
        try {
            var answer = machine.apply(command, offset, length, answers);
            return answer == null ? new byte[] {NULL} : wrap(BYTES, answer);
        } catch (Exception e) {
            return wrap(FAILURE, e.toString().getBytes(UTF_8));
        }
    }

    private static byte[] wrap(byte kind, byte[] content) {
        return ByteBuffer.allocate(1 + content.length).put(kind).put(content).array();
    }

    @Override
    public void advance(long index, long timeMillis, int formatLevel) {}

    @Override
    public void readContentFrom(DataInput in) throws Exception {
        machine.readContentFrom(in);
    }

    @Override
    public void writeContentTo(DataOutput out) throws Exception {
        machine.writeContentTo(out);
    }

    @Override
    public Frozen freeze(int formatLevel) {
        var copy = new ByteArrayOutputStream();
        try {
            writeContentTo(new DataOutputStream(copy));
        } catch (Exception e) {
            throw new IllegalStateException("the state machine cannot write its content", e);
        }
        return new Copy(copy);
    }

    private record Copy(ByteArrayOutputStream content) implements Frozen {
        @Override
        public void writeTo(OutputStream out) throws IOException {
            content.writeTo(out);
        }

        @Override
        public byte[] digest() {
            var checksum = new CRC32C();
            checksum.update(content.toByteArray());
            return ByteBuffer.allocate(Long.BYTES).putLong(checksum.getValue()).array();
        }
    }
}
