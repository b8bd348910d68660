package io.concord.raft.consensus;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log, term and vote of a member, as the algorithm needs them. Not thread-safe. Every method may throw an {@link
 * java.io.UncheckedIOException}. The member must then stop at once and acknowledge nothing more, and every later call throws
 * again.
 *
 * <p>Reads see appended and truncated entries at once. The changes survive a loss of power after {@link #sync}. Entries up to the
 * snapshot's index may have been removed; those from {@link #firstIndex} on are available.
 */
public interface RaftStorage {
    HardState hardState();

    /** Saves term and vote, which are on disk when this returns. The term never decreases. */
    void save(HardState state);

    /** Returns the index of the oldest entry that {@link #entries} can return; {@code lastIndex() + 1} if there is none. */
    long firstIndex();

    /** Returns the index of the newest entry, or of the snapshot if no entry follows it; 0 for an empty log. */
    long lastIndex();

    /** Returns the term of the entry at an index, also at {@code firstIndex() - 1}; 0 at index 0; -1 if it is not known. */
    long termAt(long index);

    /** Returns the cluster's time of the newest entry, or of the snapshot if no entry follows it; 0 for an empty log. */
    long lastTimeMillis();

    /**
     * Returns consecutive entries from {@code from} up to {@code to} at most: as many as fit into {@code bytesMax}, but at least
     * one.
     *
     * @throws IllegalArgumentException if {@code from} is before {@link #firstIndex} or after {@link #lastIndex}
     */
    List<Entry> entries(long from, long to, long bytesMax);

    /** Appends consecutive entries. The first one must follow {@link #lastIndex}; neither term nor time may decrease. */
    void append(List<Entry> entries);

    /** Removes the entry at an index and all later ones. The index must be after the snapshot's. */
    void truncateFrom(long index);

    /** Returns once everything appended or truncated before survives a loss of power. Costs nothing if there was no change. */
    void sync();

    /** Returns an index up to which the log was committed before the member started; 0 if none is known. */
    long committedIndex();

    /** Returns the position of the newest snapshot on disk; null if there is none. */
    @Nullable SnapshotMark snapshot();

    /** Allows the storage to remove entries up to and including an index, which must not be after the snapshot's. */
    void compactTo(long index);
}
