package io.concord.jcache.operation;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Waits without a thread. Uses the JDK's timer, because the timer of a closed manager drops its tasks. Dependent steps must not block. */
final class Pauses {
    private Pauses() {}

    static CompletableFuture<Boolean> of(long millis) {
        return new CompletableFuture<Boolean>().completeOnTimeout(true, millis, TimeUnit.MILLISECONDS);
    }

    /** Returns the pause before the next poll of a wait. It grows with the time since the wait began. */
    static CompletableFuture<Boolean> ofPoll(long sinceNanos, long millisMax) {
        return of(Math.min(millisMax, 2 + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - sinceNanos) / 8));
    }
}
