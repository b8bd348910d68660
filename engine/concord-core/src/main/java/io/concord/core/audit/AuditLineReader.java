package io.concord.core.audit;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/** Splits a stream into lines and tells for each whether it ended in a newline. */
public final class AuditLineReader {
    /**
     * Longest line in bytes; servers never write one as long. A longer line is returned in pieces, none of which is a valid line.
     */
    public static final int LINE_BYTES_MAX = 64 << 20;

    private static final int BUFFER_BYTES = 64 << 10;

    private final InputStream in;

    /** Holds the bytes that were read ahead, from {@link #begin} to {@link #end}. */
    private final byte[] buffer = new byte[BUFFER_BYTES];

    private int begin;
    private int end;

    /** The bytes before a newline, or before the end of the stream. */
    public static final class Raw {
        private final byte[] bytes;
        private final boolean whole;

        private Raw(byte[] bytes, boolean whole) {
            this.bytes = bytes;
            this.whole = whole;
        }

        /** Returns the bytes themselves, not a copy; callers must not change them. */
        public byte[] bytes() {
            return bytes;
        }

        /** Returns whether the line ended in a newline. */
        public boolean isWhole() {
            return whole;
        }
    }

    public AuditLineReader(InputStream in) {
        this.in = in;
    }

    /** Returns the next line; empty at the end of the stream. */
    public Optional<Raw> next() throws IOException {
        var line = new ByteArrayOutputStream();
        while (fill()) {
            int lineEnd = lineEnd(Math.min(end, begin + LINE_BYTES_MAX - line.size()));
            line.write(buffer, begin, lineEnd - begin);
            begin = lineEnd;
            if (begin < end) {
                boolean whole = buffer[begin] == '\n';
                begin += whole ? 1 : 0;
                return Optional.of(new Raw(line.toByteArray(), whole));
            }
        }
        return line.size() == 0 ? Optional.empty() : Optional.of(new Raw(line.toByteArray(), false));
    }

    /** Reads more if everything was returned. Returns false at the end of the stream. */
    private boolean fill() throws IOException {
        if (begin == end) {
            begin = 0;
            end = Math.max(0, in.read(buffer));
        }
        return begin < end;
    }

    /** Returns the position of the next newline, or {@code limit} if there is none before it. */
    private int lineEnd(int limit) {
        int at = begin;
        while (at < limit && buffer[at] != '\n') {
            at++;
        }
        return at;
    }
}
