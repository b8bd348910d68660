package io.concord.raft.consensus;

import java.util.ArrayList;
import java.util.List;

/**
 * The actions that the driver must carry out. Safety depends on the order: early messages may leave first, then the storage is
 * synced, and only then late messages leave, because they promise what is on disk.
 */
public final class Outbox {
    /** A read that may be served once this index is applied. */
    public record ReadReady(long id, long index) {}

    private final List<Envelope> early = new ArrayList<>();
    private final List<Envelope> late = new ArrayList<>();
    private final List<ReadReady> reads = new ArrayList<>();
    private final List<String> snapshotsWanted = new ArrayList<>();
    private final List<Envelope> chunks = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();

    void early(Envelope envelope) {
        early.add(envelope);
    }

    void late(Envelope envelope) {
        late.add(envelope);
    }

    void readReady(long id, long index) {
        reads.add(new ReadReady(id, index));
    }

    void snapshotWanted(String to) {
        snapshotsWanted.add(to);
    }

    void chunk(Envelope envelope) {
        chunks.add(envelope);
    }

    void notice(String text) {
        notices.add(text);
    }

    /** Removes and returns the messages that may leave before the sync, because they promise nothing about the log. */
    public List<Envelope> takeEarly() {
        return take(early);
    }

    /** Removes and returns the messages that may leave only after the sync. */
    public List<Envelope> takeLate() {
        return take(late);
    }

    public List<ReadReady> takeReads() {
        return take(reads);
    }

    /** Removes and returns the ids of members that need a snapshot, because the log no longer has the entries that they lack. */
    public List<String> takeSnapshotsWanted() {
        return take(snapshotsWanted);
    }

    /** Removes and returns the pieces of snapshots and their confirmations, which the driver handles. */
    public List<Envelope> takeChunks() {
        return take(chunks);
    }

    /** Removes and returns the lines for the operator's log. */
    public List<String> takeNotices() {
        return take(notices);
    }

    private static <T> List<T> take(List<T> from) {
        if (from.isEmpty()) {
            return List.of();
        }
        var taken = List.copyOf(from);
        from.clear();
        return taken;
    }
}
