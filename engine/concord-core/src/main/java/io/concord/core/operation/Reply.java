package io.concord.core.operation;

import java.util.Optional;

/**
 * The answer to the submitter of an operation.
 *
 * @param replayed whether the outcome is that of an earlier attempt with the same request id
 * @param invalidation present if the write concerns a cache with subscribers; clients do not get it
 */
public record Reply(Outcome outcome, boolean replayed, Optional<Invalidation> invalidation) {
    public Reply(Outcome outcome, boolean replayed) {
        this(outcome, replayed, Optional.empty());
    }

    /** Creates the reply to an operation that had not been carried out before. */
    public static Reply first(Outcome outcome) {
        return new Reply(outcome, false);
    }
}
