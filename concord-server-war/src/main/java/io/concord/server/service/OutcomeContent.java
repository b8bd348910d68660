package io.concord.server.service;

import io.concord.core.command.Edited;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;

/** Tells whether an outcome reveals contents of the store, and not only that the write was carried out. */
final class OutcomeContent {
    private OutcomeContent() {}

    static boolean isIn(Outcome outcome) {
        if (outcome instanceof Refusal.StepRefused refused) {
            return isIn(refused.cause());
        }
        if (outcome instanceof DataOutcome.Executed executed) {
            return executed.outcomes().stream().anyMatch(OutcomeContent::isIn);
        }
        return !outcome.returned().isEmpty()
                || outcome instanceof DataOutcome.Found
                || outcome instanceof DataOutcome.Listed
                || outcome instanceof DataOutcome.Incremented
                || outcome instanceof DataOutcome.RangeDeleted
                || outcome instanceof DataOutcome.NamespaceDestroyed
                || outcome instanceof DataOutcome.LeaseRevoked
                || outcome instanceof Edited
                || outcome instanceof Refusal.EditRefused
                || outcome instanceof Refusal.PreconditionFailed
                || outcome instanceof Refusal.NotANumber;
    }
}
