package io.concord.raft.storage;

import io.concord.raft.consensus.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a segment at start, record by record, until the end of the file or the first bad record. It then searches the rest for
 * intact records, because each one states up to where the log had been synced.
 */
final class SegmentScan {
    private static final int WINDOW_BYTES = 1 << 20;

    private final Segment segment;
    private final long fileBytes;
    private ByteBuffer window = ByteBuffer.allocate(0);
    private long windowStart;
    private long syncedIndex;
    private @Nullable String problem;

    SegmentScan(Segment segment) throws IOException {
        this.segment = segment;
        this.fileBytes = segment.file().size();
    }

    /** Returns the highest index that an intact record states as synced. */
    long syncedIndex() {
        return syncedIndex;
    }

    /** Returns what is wrong after the last good record; null if the file ends there. */
    @Nullable String problem() {
        return problem;
    }

    long bytesBehind() {
        return fileBytes - segment.end();
    }

    /** Returns whether only zeros follow the last good record. */
    boolean endsWithPadding() throws IOException {
        for (long at = segment.end(); at < fileBytes; at++) {
            require(at, 1);
            if (window.get(place(at)) != 0) {
                return false;
            }
        }
        return true;
    }

    void run() throws IOException {
        while (segment.end() < fileBytes) {
            var record = recordAt(segment.end());
            problem = violation(record == null ? null : record.entry());
            if (record == null || problem != null) {
                lookBehind(segment.end());
                return;
            }
            syncedIndex = Math.max(syncedIndex, record.syncedIndex());
            segment.noted(record.entry());
        }
    }

    /** Searches for intact records from a position on. They may begin at any byte. */
    void lookBehind(long from) throws IOException {
        for (var at = from; at + LogRecord.HEAD_BYTES <= fileBytes; at++) {
            require(at, LogRecord.HEAD_BYTES);
            var record = isPlausible(LogRecord.index(window, place(at))) ? recordAt(at) : null;
            if (record != null) {
                syncedIndex = Math.max(syncedIndex, record.syncedIndex());
                at += LogRecord.bytes(record.entry()) - 1L;
            }
        }
    }

    private @Nullable String violation(@Nullable Entry entry) {
        var expected = segment.lastIndex() + 1;
        if (entry == null) {
            return "the record at byte " + segment.end() + ", which should be entry " + expected
                    + ", is damaged or incomplete";
        }
        if (entry.index() != expected) {
            return "the record at byte " + segment.end() + " is entry " + entry.index() + ", where entry " + expected
                    + " should be";
        }
        if (entry.term() < segment.lastTerm()) {
            return "entry " + expected + " at byte " + segment.end() + " has term " + entry.term()
                    + ", but the entry before it has term " + segment.lastTerm();
        }
        return entry.timeMillis() < segment.lastTimeMillis()
                ? "entry " + expected + " at byte " + segment.end() + " has the time " + entry.timeMillis()
                        + " ms, but the entry before it has " + segment.lastTimeMillis() + " ms"
                : null;
    }

    /**
     * Returns whether a segment of this size can have an entry with this index. This avoids a checksum for every byte of a
     * damaged file.
     */
    private boolean isPlausible(long index) {
        return index >= segment.firstIndex() && index - segment.firstIndex() <= fileBytes / LogRecord.HEAD_BYTES;
    }

    private @Nullable LogRecord recordAt(long at) throws IOException {
        if (fileBytes - at < LogRecord.HEAD_BYTES) {
            return null;
        }
        require(at, LogRecord.HEAD_BYTES);
        var bytes = LogRecord.claimedBytes(window, place(at));
        if (bytes < 0 || bytes > fileBytes - at) {
            return null;
        }
        require(at, bytes);
        return LogRecord.read(window, place(at), (int) at);
    }

    private int place(long at) {
        return (int) (at - windowStart);
    }

    /** Loads these bytes of the file into the window, if they are not there yet. */
    private void require(long at, long bytes) throws IOException {
        if (at >= windowStart && at + bytes <= windowStart + window.limit()) {
            return;
        }
        var size = (int) Math.min(fileBytes - at, Math.max(bytes, WINDOW_BYTES));
        window = ByteBuffer.allocate(size);
        if (segment.file().read(window, at) < size) {
            throw new IOException(segment.name() + " became shorter while it was read");
        }
        window.flip();
        windowStart = at;
    }
}
