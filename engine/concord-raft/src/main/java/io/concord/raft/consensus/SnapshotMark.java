package io.concord.raft.consensus;

/**
 * The position of a snapshot in the log. The snapshot replaces every entry up to and including {@code index}.
 *
 * @param term term of the entry at the index
 * @param timeMillis the cluster's time of the entry at the index
 * @param membership the membership in force at the index, encoded
 */
// Justification: marks are compared by index and term only.
@SuppressWarnings("ArrayRecordComponent")
public record SnapshotMark(long index, long term, long timeMillis, byte[] membership) {}
