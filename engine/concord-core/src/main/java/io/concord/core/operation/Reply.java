package io.concord.core.operation;

/**
 * The answer to the submitter of an operation.
 *
 * @param replayed whether the outcome is that of an earlier attempt with the same request id
 */
public record Reply(Outcome outcome, boolean replayed) {

    /** Creates the reply to an operation that had not been carried out before. */
    public static Reply first(Outcome outcome) {
        return new Reply(outcome, false);
    }
}
