package io.concord.raft.consensus;

import java.util.List;

/** A message between members. The sender's term is in the {@link Envelope}. */
public sealed interface Message {

    /**
     * Asks whether the receiver would vote for the sender in the term of this envelope. Neither the question nor the answer is
     * binding (Raft thesis §9.6).
     */
    record PreVote(long lastIndex, long lastTerm) implements Message {}

    record PreVoteAnswer(boolean granted) implements Message {}

    /**
     * Asks for the receiver's vote in this term.
     *
     * @param transfer whether the leader requested this election; members that still hear the leader then vote as well
     */
    record Vote(long lastIndex, long lastTerm, boolean transfer) implements Message {}

    record VoteAnswer(boolean granted) implements Message {}

    /** Entries to append after the one at {@code prevIndex}, which must be of {@code prevTerm}. */
    record Append(long prevIndex, long prevTerm, long commitIndex, List<Entry> entries) implements Message {
        public Append {
            entries = List.copyOf(entries);
        }
    }

    /** Confirms that everything up to {@code matchIndex} is on the sender's disk and equal to the leader's log. */
    record Appended(long matchIndex) implements Message {}

    /**
     * Refuses an append, because the entry at {@code prevIndex} is missing or of another term.
     *
     * @param hintIndex newest index at which the logs may be equal
     * @param hintTerm term of the entry at that index
     */
    record AppendRefused(long prevIndex, long hintIndex, long hintTerm) implements Message {}

    /**
     * Shows that the leader is alive. It also asks the question of a read round: does the receiver still follow this leader (Raft
     * thesis §6.4)?
     *
     * @param commitIndex index up to which entries are committed, and the receiver has acknowledged them
     */
    record Heartbeat(long round, long commitIndex) implements Message {}

    /**
     * Confirms that the sender follows the leader.
     *
     * @param verifiedIndex index up to which the sender's log is known to equal that of this term's leader
     */
    record HeartbeatAnswer(long round, long verifiedIndex) implements Message {}

    /**
     * A piece of a snapshot file.
     *
     * @param totalBytes size of the file
     * @param offset position of this piece in the file, in bytes
     */
    // Justification: the bytes go from file to file without a copy, and messages are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    record SnapshotChunk(long index, long snapshotTerm, long totalBytes, long offset, byte[] data) implements Message {}

    /** Confirms that the first {@code receivedBytes} of the snapshot at {@code index} have arrived. */
    record SnapshotProgress(long index, long receivedBytes) implements Message {}

    /** Asks the leader which index the sender must have applied to serve a linearizable read. */
    record ReadQuestion(long id) implements Message {}

    record ReadAnswer(long id, long index) implements Message {}

    /** Tells the receiver to start an election at once, because the leader hands over to it. */
    record TakeOver() implements Message {}

    /**
     * Tells the receiver why its messages are refused: it belongs to another cluster, or it does not read the cluster's formats.
     */
    record Rejected(String reason) implements Message {}
}
