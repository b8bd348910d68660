package io.concord.raft.storage;

import io.concord.raft.consensus.Entry;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A file of consecutive entries, {@code log-<first index>.seg}: a {@link SegmentHead}, then {@link LogRecord}s. The newest
 * segment may end with {@linkplain #pad padding}. A segment keeps in memory the position and the term of each entry, and the time
 * of the last one.
 */
final class Segment {
    private static final String PREFIX = "log-";
    private static final String SUFFIX = ".seg";
    private static final Pattern NAME = Pattern.compile("log-[0-9]{20}\\.seg");

    private static final int PADDING_BYTES = 64 << 10;

    private final String name;
    private final SegmentHead head;
    private final DiskFile file;
    private final NavigableMap<Long, Long> termFrom = new TreeMap<>();
    private int[] offsets = new int[64];
    private int count;
    private int end = SegmentHead.BYTES;
    private int paddingEnd;
    private long lastTerm;
    private long lastTimeMillis;

    /** Opens an existing file with this head. Its entries have not been read yet. */
    Segment(String name, SegmentHead head, DiskFile file) {
        this.name = name;
        this.head = head;
        this.file = file;
        this.lastTerm = head.previousTerm();
        this.lastTimeMillis = head.previousTimeMillis();
    }

    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    static String name(long firstIndex) {
        return PREFIX + String.format(Locale.ROOT, "%020d", firstIndex) + SUFFIX;
    }

    static long firstIndex(String name) {
        return Long.parseLong(name.substring(PREFIX.length(), name.length() - SUFFIX.length()));
    }

    /** Creates a file and writes its head. The caller syncs the directory. */
    static Segment create(Disk disk, SegmentHead head) throws IOException {
        var name = name(head.firstIndex());
        var segment = new Segment(name, head, disk.open(name));
        segment.file.truncate(0);
        segment.file.write(head.encode(), 0);
        segment.file.sync();
        return segment;
    }

    String name() {
        return name;
    }

    DiskFile file() {
        return file;
    }

    long firstIndex() {
        return head.firstIndex();
    }

    /** Returns the index of the last entry; {@code firstIndex() - 1} if the segment is empty. */
    long lastIndex() {
        return head.firstIndex() + count - 1;
    }

    /** Returns the term of the last entry, or of the one before the first if the segment is empty. */
    long lastTerm() {
        return lastTerm;
    }

    /** Returns the time of the last entry, or of the one before the first if the segment is empty. */
    long lastTimeMillis() {
        return lastTimeMillis;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** Returns the position of the next record, in bytes. */
    int end() {
        return end;
    }

    int offset(long index) {
        return index > lastIndex() ? end : offsets[(int) (index - head.firstIndex())];
    }

    /** Returns the term of an entry in this segment, or of the one before the first. */
    long termAt(long index) {
        var from = termFrom.floorEntry(index);
        return from == null ? head.previousTerm() : from.getValue();
    }

    /** Adds an entry whose record is at the end of the file. */
    void noted(Entry entry) {
        if (count == offsets.length) {
            offsets = Arrays.copyOf(offsets, count * 2);
        }
        if (count == 0 || lastTerm != entry.term()) {
            termFrom.put(entry.index(), entry.term());
            lastTerm = entry.term();
        }
        lastTimeMillis = entry.timeMillis();
        offsets[count++] = end;
        end += LogRecord.bytes(entry);
    }

    /**
     * Writes zeros after the last record, unless some are left there. The next records overwrite them, so their syncs need not
     * wait until the file system has stored a new size and new blocks. A nearly full disk keeps its space for records.
     *
     * @param bytesMax size that the file does not exceed for padding
     */
    void pad(Disk disk, int bytesMax) throws IOException {
        if (paddingEnd <= end && end < bytesMax && disk.freeBytes() >= 16 * PADDING_BYTES) {
            var bytes = Math.min(PADDING_BYTES, bytesMax - end);
            file.write(ByteBuffer.allocate(bytes), end);
            paddingEnd = end + bytes;
        }
    }

    /** Removes the padding. This is on disk when the method returns. */
    void trim() throws IOException {
        if (paddingEnd > end) {
            file.truncate(end);
            file.sync();
        }
        paddingEnd = 0;
    }

    /** Removes the entry at an index and all later ones. This is on disk when the method returns. */
    void truncateFrom(long index) throws IOException {
        end = offset(index);
        count = (int) (index - head.firstIndex());
        termFrom.tailMap(index, true).clear();
        lastTerm = termAt(index - 1);
        lastTimeMillis = count == 0
                ? head.previousTimeMillis()
                : read(index - 1, index - 1, 0).get(0).timeMillis();
        paddingEnd = 0;
        file.truncate(end);
        file.sync();
    }

    /** Reads existing entries and checks each of them. */
    List<Entry> read(long from, long to, long bytesMax) throws IOException {
        var last = from;
        while (last < to && offset(last + 2) - offset(from) <= bytesMax) {
            last++;
        }
        var buffer = ByteBuffer.allocate(offset(last + 1) - offset(from));
        file.read(buffer, offset(from));
        buffer.flip();
        var entries = new ArrayList<Entry>();
        for (var index = from; index <= last; index++) {
            var record = LogRecord.read(buffer, offset(index) - offset(from), offset(index));
            if (record == null || record.entry().index() != index) {
                throw new IOException(name + ": entry " + index + " at byte " + offset(index) + " is damaged");
            }
            entries.add(record.entry());
        }
        return entries;
    }
}
