package io.concord.raft.storage;

import io.concord.raft.consensus.Entry;
import io.concord.raft.consensus.SnapshotMark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The entries of the log in {@link Segment}s. All segments except the newest are always synced. Files are deleted one by one from
 * one end of the log, and each deletion is synced, so the log never has a gap.
 */
final class SegmentedLog {
    private static final int BUFFER_BYTES_FIRST = 16 << 10;
    private static final int BUFFER_BYTES = 1 << 20;

    /** Larger writes get no padding: they would use it up after a few syncs, and so write most bytes twice. */
    private static final int PADDED_WRITE_BYTES_MAX = 8 << 10;

    private final Disk disk;
    private final int segmentBytes;
    private final EntryCache cache;
    private final NavigableMap<Long, Segment> segments;
    private final SyncMark mark;
    private final LongConsumer syncNanos;
    private final LongAdder logBytes = new LongAdder();
    private final IntSupplier version;
    private ByteBuffer buffer;
    private @Nullable Segment active;
    private long baseIndex;
    private long baseTerm;
    private long baseTimeMillis;
    private boolean dirty;

    /**
     * Opens the recovered log.
     *
     * @param version returns the format version for new segments
     * @param snapshot position of the newest snapshot, before the first entry or among the entries; null if there is none
     */
    SegmentedLog(
            Disk disk,
            DurableStorage.Options options,
            IntSupplier version,
            LogRecovery recovery,
            SyncMark mark,
            @Nullable SnapshotMark snapshot)
            throws IOException {
        this.disk = disk;
        this.segmentBytes = options.segmentBytes();
        this.version = version;
        this.cache = new EntryCache(options.cacheBytes());
        this.segments = new TreeMap<>(recovery.run());
        this.active = segments.isEmpty() ? null : segments.lastEntry().getValue();
        this.mark = mark;
        this.syncNanos = options.syncNanos();
        this.buffer = disk.buffer(BUFFER_BYTES_FIRST);
        if (snapshot != null) {
            snapshotAt(snapshot);
        }
        segments.values().forEach(segment -> logBytes.add(segment.end()));
    }

    long firstIndex() {
        return isEmpty() ? baseIndex + 1 : segments.firstEntry().getValue().firstIndex();
    }

    /** Returns the size on disk; for any thread. */
    long bytes() {
        return logBytes.sum();
    }

    long lastIndex() {
        return active == null ? baseIndex : active.lastIndex();
    }

    long termAt(long index) {
        if (index == 0 || index == baseIndex) {
            return index == 0 ? 0 : baseTerm;
        }
        if (isEmpty() || index < firstIndex() - 1 || index > lastIndex()) {
            return -1;
        }
        var segment = segments.floorEntry(index);
        return (segment == null ? segments.firstEntry() : segment).getValue().termAt(index);
    }

    /** Returns the time of the last entry, or of the snapshot if no entry follows it. */
    long lastTimeMillis() {
        return active == null ? baseTimeMillis : active.lastTimeMillis();
    }

    /** @throws IllegalArgumentException if the log does not have the entry */
    void requireThere(long index) {
        if (index < firstIndex() || index > lastIndex()) {
            throw new IllegalArgumentException(
                    "entry " + index + " is not in the log, which has entries " + firstIndex() + " to " + lastIndex());
        }
    }

    List<Entry> entries(long from, long to, long bytesMax) throws IOException {
        if (cache.has(from)) {
            return cache.from(from, to, bytesMax);
        }
        var segment = segments.floorEntry(from).getValue();
        return segment.read(from, Math.min(to, segment.lastIndex()), bytesMax);
    }

    /** @throws IllegalArgumentException if the entries do not follow the last one, or one is too large */
    void requireAppendable(List<Entry> entries) {
        var index = lastIndex();
        var term = lastTerm();
        var timeMillis = lastTimeMillis();
        for (var entry : entries) {
            if (entry.index() != index + 1 || entry.term() < term || entry.timeMillis() < timeMillis) {
                throw new IllegalArgumentException("entry " + entry.index() + " of term " + entry.term() + " and time "
                        + entry.timeMillis() + " ms does not follow entry " + index + " of term " + term + " and time "
                        + timeMillis + " ms");
            }
            if (entry.data().length > LogRecord.DATA_BYTES_MAX) {
                throw new IllegalArgumentException("entry " + entry.index() + " is " + entry.data().length
                        + " bytes; the limit is " + LogRecord.DATA_BYTES_MAX);
            }
            index = entry.index();
            term = entry.term();
            timeMillis = entry.timeMillis();
        }
    }

    void append(List<Entry> entries) throws IOException {
        if (entries.isEmpty()) {
            return;
        }
        var segment = active == null ? create() : active;
        var start = segment.end();
        for (var entry : entries) {
            if (!segment.isEmpty() && segment.end() + (long) LogRecord.bytes(entry) > segmentBytes) {
                write(segment, start);
                segment.trim();
                sync(segment);
                segment = create();
                start = segment.end();
            }
            put(segment, entry);
            if (buffer.position() >= BUFFER_BYTES) {
                write(segment, start);
                start = segment.end();
            }
        }
        write(segment, start);
        if (segment.end() - start <= PADDED_WRITE_BYTES_MAX) {
            segment.pad(disk, segmentBytes);
        }
    }

    /**
     * Removes the entry at an index and all later ones. This is on disk when the method returns, so that new entries are never
     * mixed with removed ones.
     */
    void truncateFrom(long index) throws IOException {
        mark.lower(index - 1);
        cache.truncateFrom(index);
        while (segments.size() > 1 && segments.lastKey() >= index) {
            drop(segments.lastEntry().getValue());
        }
        active = segments.isEmpty() ? null : segments.lastEntry().getValue();
        if (active != null && active.lastIndex() >= index) {
            logBytes.add(active.offset(index) - active.end());
            active.truncateFrom(index);
        }
    }

    /** Syncs all entries that were appended since the last call. */
    void sync() throws IOException {
        if (dirty && active != null) {
            sync(active);
            dirty = false;
            mark.raise(active.lastIndex());
        }
    }

    /** See {@link DurableStorage#lastIndexOfOldest}. */
    long lastIndexOfOldest(long bytes) {
        long index = 0;
        long left = bytes;
        for (var oldest = segments.values().iterator(); left > 0 && oldest.hasNext(); ) {
            var segment = oldest.next();
            index = segment.lastIndex();
            left -= segment.end();
        }
        return index;
    }

    /** Deletes the segments that end at or before an index, except the newest one. */
    void compactTo(long index) throws IOException {
        while (segments.size() > 1 && segments.firstEntry().getValue().lastIndex() <= index) {
            drop(segments.firstEntry().getValue());
        }
    }

    /** Sets the position of the newest snapshot. The log stays. */
    void snapshotAt(SnapshotMark snapshot) {
        baseIndex = snapshot.index();
        baseTerm = snapshot.term();
        baseTimeMillis = snapshot.timeMillis();
    }

    /** Deletes the whole log, because a snapshot replaces it. The log restarts after the snapshot. */
    void restartAfter(SnapshotMark snapshot) throws IOException {
        mark.lower(snapshot.index());
        while (!segments.isEmpty()) {
            drop(segments.lastEntry().getValue());
        }
        active = null;
        cache.clear();
        dirty = false;
        snapshotAt(snapshot);
    }

    /** Removes the padding before a clean stop, because earlier releases report it as entries that were never synced. */
    void trim() throws IOException {
        if (active != null) {
            active.trim();
        }
    }

    void close(boolean clean) throws IOException {
        for (var segment : segments.values()) {
            segment.file().close();
        }
        mark.close(clean);
    }

    private boolean isEmpty() {
        return active == null || lastIndex() < segments.firstKey();
    }

    private Segment create() throws IOException {
        var head = new SegmentHead(version.getAsInt(), lastIndex() + 1, lastTerm(), lastTimeMillis());
        var segment = Segment.create(disk, head);
        disk.sync();
        segments.put(head.firstIndex(), segment);
        logBytes.add(segment.end());
        active = segment;
        return segment;
    }

    private long lastTerm() {
        return active == null ? baseTerm : active.lastTerm();
    }

    private void drop(Segment segment) throws IOException {
        segments.remove(segment.firstIndex());
        logBytes.add(-segment.end());
        segment.file().close();
        disk.delete(segment.name());
        disk.sync();
    }

    private void put(Segment segment, Entry entry) {
        var bytes = LogRecord.bytes(entry);
        if (buffer.remaining() < bytes) {
            var larger = disk.buffer(Math.max(buffer.position() + bytes, 2 * buffer.capacity()));
            buffer = larger.put(buffer.flip());
        }
        LogRecord.write(buffer, entry, mark.index(), segment.end());
        segment.noted(entry);
        cache.add(entry);
    }

    private void write(Segment segment, long position) throws IOException {
        var bytes = buffer.flip().remaining();
        if (bytes > 0) {
            dirty = true;
            segment.file().write(buffer, position);
            logBytes.add(bytes);
        }
        buffer.clear();
    }

    private void sync(Segment segment) throws IOException {
        var start = System.nanoTime();
        segment.file().sync();
        syncNanos.accept(System.nanoTime() - start);
    }
}
