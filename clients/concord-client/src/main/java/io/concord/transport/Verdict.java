package io.concord.transport;

import io.concord.core.operation.Reply;
import io.concord.transport.runtime.Failure;

/** The result of an attempt for one operation. */
sealed interface Verdict {

    /** The operation has its outcome. */
    record Completed(Reply reply) implements Verdict {}

    /**
     * The operation waits until other clients have dropped their copies. It must be sent again, but the endpoint has served it.
     *
     * @param carriedOut true if it waits for local caches, and false if it waits for a lent entry
     */
    record Recalling(boolean carriedOut) implements Verdict {}

    /** The operation has failed and is not sent again. */
    record Failed(Failure failure) implements Verdict {}

    /**
     * The operation must be sent again.
     *
     * @param maybeCarriedOut whether this attempt may have been carried out
     * @param atOnce whether the retry needs no pause, because the endpoint was not the cause
     */
    record Again(String reason, boolean maybeCarriedOut, boolean atOnce) implements Verdict {}
}
