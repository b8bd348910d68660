package io.concord.server.service;

import io.concord.core.model.InvalidValueException;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.batch.BatchOutcome;
import java.util.concurrent.CompletionException;

/** Outcomes as the answer to a batch has them: most refusals and all failures become an error code with a description. */
final class BatchOutcomes {
    private static final Refusals WORDS = new Refusals("the entry");

    private BatchOutcomes() {}

    /** Returns the outcome of a write for its client. */
    static Outcome of(Outcome outcome) {
        if (outcome instanceof DataOutcome.Executed executed) {
            // Get-and-touch and replace are transactions, whose last step has the outcome.
            return executed.outcomes().get(executed.outcomes().size() - 1);
        }
        if (outcome instanceof Refusal.StepRefused refused) {
            // The client sent one operation and does not know the transaction that carries it out.
            return of(refused.cause());
        }
        if (outcome instanceof Refusal.QuotaExceeded exceeded && exceeded.quota() == Refusal.Quota.ANSWER_BYTES) {
            // This concerns the whole batch: the write was neither carried out nor remembered, so it can be sent again.
            return AnswerBudget.readAgain();
        }
        boolean isKnown = outcome instanceof Refusal.PreconditionFailed || outcome instanceof Refusal.RequestForgotten;
        return outcome instanceof Refusal refusal && !isKnown ? failed(refusal.accept(WORDS)) : outcome;
    }

    /** Returns the outcome of an operation that failed. Throws what only a fault of the server can cause. */
    static Outcome failed(Throwable thrown) {
        var failure = RequestFailure.causeOf(thrown);
        if (failure instanceof RequestFailure known) {
            return BatchOutcome.Failed.of(known.code(), String.valueOf(known.getMessage()));
        }
        if (failure instanceof InvalidValueException invalid) {
            return BatchOutcome.Failed.of(ErrorCode.INVALID_REQUEST, String.valueOf(invalid.getMessage()));
        }
        throw new CompletionException(failure);
    }
}
