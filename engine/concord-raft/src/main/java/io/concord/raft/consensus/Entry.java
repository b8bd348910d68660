package io.concord.raft.consensus;

import org.jspecify.annotations.Nullable;

/**
 * An entry of the Raft log.
 *
 * @param index position in the log, from 1
 * @param term term of the leader that created the entry
 * @param timeMillis the cluster's time ({@link ClusterClock}) when the leader created the entry; never less than that of the
 *     previous entry
 * @param data not copied on its way from the network to the disk; must not be changed
 */
// Justification: the bytes go from the network to the log without a copy, and entries are never compared.
@SuppressWarnings("ArrayRecordComponent")
public record Entry(long index, long term, long timeMillis, Kind kind, byte[] data) {
    /** The purpose of an entry. */
    public enum Kind {
        /** Empty. It gives a new leader an entry of its own term (Raft §8). */
        NOOP(0),
        /** A command for the state machine. */
        COMMAND(1),
        /** A {@link Membership}, in force as soon as it is in a member's log (Raft §6). */
        MEMBERSHIP(2),
        /** A point in the log at which the members compare the digests of their states. */
        CHECKPOINT(3);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        /** Returns the number of this kind in the log and on the wire. It never changes. */
        public int code() {
            return code;
        }

        /** Returns the kind with this number; null if this release does not know it. */
        public static @Nullable Kind of(int code) {
            return switch (code) {
                case 0 -> NOOP;
                case 1 -> COMMAND;
                case 2 -> MEMBERSHIP;
                case 3 -> CHECKPOINT;
                default -> null;
            };
        }
    }

    /** Returns the approximate size in memory and on the wire. */
    public int bytes() {
        return data.length + 40;
    }
}
