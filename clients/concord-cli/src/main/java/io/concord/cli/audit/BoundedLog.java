package io.concord.cli.audit;

import io.concord.core.audit.AuditLineReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** A file that ends early if it is clearly not an audit log. Otherwise endless input would never end, or fill the heap with faults. */
final class BoundedLog extends FilterInputStream {
    private static final int FAULTS_MAX = 100_000;

    private final IntSupplier faults;
    private long lineBytes;
    private @Nullable String limit;

    /** @param faults returns the number of faults so far */
    BoundedLog(InputStream in, IntSupplier faults) {
        super(in);
        this.faults = faults;
    }

    /** Returns the limit at which the file was ended; empty if it was not. */
    Optional<String> limit() {
        return Optional.ofNullable(limit);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (lineBytes > AuditLineReader.LINE_BYTES_MAX) {
            limit = AuditLineReader.LINE_BYTES_MAX + " bytes in a line";
        } else if (faults.getAsInt() > FAULTS_MAX) {
            limit = FAULTS_MAX + " faults";
        }
        if (limit != null) {
            return -1;
        }
        int count = super.read(bytes, offset, length);
        for (int i = 0; i < count; i++) {
            lineBytes = bytes[offset + i] == '\n' ? 0 : lineBytes + 1;
        }
        return count;
    }
}
