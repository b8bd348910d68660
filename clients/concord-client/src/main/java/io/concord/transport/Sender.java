package io.concord.transport;

import java.net.URI;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Makes the attempts of {@link Requests}. */
interface Sender {
    /**
     * Sends a request other than a batch.
     *
     * @param timeoutNanos how long the server may take
     * @param heldNanos how long it may wait besides, before it answers
     * @return completes like {@link Exchange#post}, or earlier with {@link Answer.NotServed#STILL_HELD}
     */
    CompletableFuture<Answer> send(
            URI endpoint, Optional<String> token, Request request, long timeoutNanos, long heldNanos);

    /** Returns whether another attempt may begin after this pause. If not, the request ends before its timeout. */
    default boolean hasTimeAfter(long pauseNanos) {
        return true;
    }

    /**
     * Returns whether batches to the endpoint have a connection of their own, so that failures of other requests do not affect
     * them.
     */
    default boolean hasConnection(URI endpoint) {
        return false;
    }
}
