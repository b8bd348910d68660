package io.concord.transport;

import io.concord.core.operation.Outcome;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.core.protocol.batch.BatchResponse;
import io.concord.core.protocol.client.ErrorAnswer;

/** The result of sending a batch or another request. */
sealed interface Answer {
    /** Returns whether the node carries out requests, even if it refuses this one. */
    default boolean isServing() {
        if (this instanceof Replied replied) {
            var replies = replied.response().replies();
            for (var reply : replies) {
                if (!isTrouble(reply.outcome())) {
                    return true;
                }
            }
            return replies.isEmpty();
        }
        // Only a caller that exceeds its rate limit is told when to come back.
        return this instanceof Responded
                || (this instanceof Refused refused && !refused.isLocal() && !refusesToken())
                || (this instanceof NotServed notServed && notServed.restNanos() > 0);
    }

    /** Returns whether the endpoint did not accept the token. */
    default boolean refusesToken() {
        return this instanceof Refused refused && refused.code().equals(ErrorCode.UNAUTHORIZED.code());
    }

    private static boolean isTrouble(Outcome outcome) {
        return outcome instanceof BatchOutcome.Failed failed
                && failed.effect() != ErrorCode.Effect.REFUSED
                && !Verdicts.isRecalling(outcome);
    }

    /** The server answered with a reply to each operation. */
    record Replied(BatchResponse response) implements Answer {}

    /**
     * The server has carried out a request other than a batch.
     *
     * @param json the body; if the request has deleted something and there is no body, the number of deleted entries
     */
    record Responded(String json) implements Answer {}

    /**
     * The endpoint refused the batch and would refuse it again. Nothing was carried out.
     *
     * @param isLocal whether another endpoint may serve the batch, see {@link ErrorAnswer}
     */
    record Refused(String code, String detail, boolean isLocal) implements Answer {}

    /**
     * The endpoint did not serve the batch.
     *
     * @param maybeCarriedOut whether the batch may have been carried out nevertheless, or may still be
     * @param restNanos how long the endpoint asked not to receive requests; 0 if it did not ask
     */
    record NotServed(String reason, boolean maybeCarriedOut, long restNanos) implements Answer {
        /** The end of a held attempt that the client gives up only to use a new connection. The member has not failed. */
        static final NotServed STILL_HELD = new NotServed("the request still waits", true);

        NotServed(String reason, boolean maybeCarriedOut) {
            this(reason, maybeCarriedOut, 0);
        }
    }
}
