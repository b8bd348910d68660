package io.concord.server.raft.peers;

/** The result of submitting a command once. */
public sealed interface Attempt {
    /** The command was committed and applied. */
    // Justification: the bytes are the answer of the state machine, and attempts are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record Applied(long index, byte[] answer) implements Attempt {}

    /** Nothing happened: the leader is unknown or cannot be reached, or the node that was asked does not lead. */
    record NotLeader() implements Attempt {}

    /** Nothing happened: the leader's queue is full. */
    record Overloaded() implements Attempt {}

    /** The leader or the connection to it was lost; the command may still be applied. */
    record Lost() implements Attempt {}
}
