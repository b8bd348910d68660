package io.concord.core.state;

import io.concord.core.format.Utf8;
import io.concord.core.model.Entry;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;

/** Estimates the size of an outcome in bytes. The estimate is never less than the encoded size. */
final class OutcomeSize {
    private static final int OUTCOME_BYTES = 400;

    /** Size of the numbers and length fields of an entry. */
    private static final int ENTRY_BYTES = 80;

    private OutcomeSize() {}

    static long bytes(Outcome outcome) {
        if (outcome instanceof DataOutcome.Executed executed) {
            return OUTCOME_BYTES
                    + executed.outcomes().stream().mapToLong(OutcomeSize::bytes).sum();
        }
        if (outcome instanceof Refusal.StepRefused refused) {
            return OUTCOME_BYTES + bytes(refused.cause());
        }
        long bytes = OUTCOME_BYTES;
        for (var entry : outcome.returned()) {
            bytes += bytes(entry);
        }
        return bytes;
    }

    /** Includes the author of the entry, who may take more bytes than its key and value. */
    static long bytes(Entry entry) {
        var author = entry.author();
        return ENTRY_BYTES
                + Space.bytesOf(entry)
                + Utf8.lengthBytes(author.issuer())
                + Utf8.lengthBytes(author.subject());
    }
}
