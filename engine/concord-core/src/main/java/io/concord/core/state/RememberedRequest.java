package io.concord.core.state;

import io.concord.core.command.Command;
import io.concord.core.command.Fingerprint;
import io.concord.core.operation.Invalidation;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import java.util.Optional;

/**
 * A request that was decided: its operation as a fingerprint, its times and its outcome.
 *
 * @param firstMillis when the request was first made, in the cluster's time
 * @param decidedMillis when the request was decided, in the cluster's time
 * @param invalidation for which a retry waits; a later stamp could starve it
 */
record RememberedRequest(
        RequestKey key,
        long firstMillis,
        long decidedMillis,
        Fingerprint fingerprint,
        Outcome outcome,
        Optional<Invalidation> invalidation) {

    static RememberedRequest of(Command.Write write, Reply reply, long decidedMillis) {
        var origin = write.origin();
        return new RememberedRequest(
                RequestKey.of(origin),
                origin.firstMillis(),
                decidedMillis,
                Fingerprint.of(write.operation()),
                reply.outcome(),
                reply.invalidation());
    }

    /**
     * Returns the reply to another request with the same author and id: the remembered outcome, or a refusal if the operation
     * differs. {@code revision} is the current revision of the store.
     */
    Reply answer(Command.Write again, long revision) {
        return fingerprint.equals(Fingerprint.of(again.operation()))
                ? replay()
                : new Reply(new Refusal.RequestIdReused(revision), false);
    }

    Reply replay() {
        return new Reply(outcome, true, invalidation);
    }

    /** Returns the approximate memory of this request, in bytes. */
    long bytes() {
        return OutcomeSize.bytes(outcome);
    }
}
