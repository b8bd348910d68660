package io.concord.transport;

import io.concord.core.model.Limits;
import java.util.List;

/**
 * Calculates the maximum size of the answer to a batch (docs/reference/batch-format.md). A server returns about 16 MiB of entries for the
 * reads and as much for the writes, but the first entry of each may be larger. Each entry and each operation adds some bytes of
 * its own.
 */
final class AnswerLimit {
    private static final long FRAME_BYTES = 65_536;

    /** Maximum size of an entry without its value: key, content type, author, tags and numbers. */
    private static final long ENTRY_BYTES = 5_120;

    /** Maximum size of an error code and its detail. */
    private static final long OPERATION_BYTES = 8_192;

    private AnswerLimit() {}

    static long bytesOf(List<PendingOperation> operations) {
        long bytes = FRAME_BYTES;
        var reads = false;
        var writes = false;
        for (var pending : operations) {
            int entries = pending.target().entriesMax();
            bytes += OPERATION_BYTES + entries * ENTRY_BYTES;
            reads |= entries > 0 && !pending.isWrite();
            writes |= entries > 0 && pending.isWrite();
        }
        return bytes + (reads ? Limits.VALUE_BYTES_CEILING : 0) + (writes ? Limits.VALUE_BYTES_CEILING : 0);
    }
}
