package io.concord.client.internal.call;

import static io.concord.spi.Failures.cause;

import io.concord.client.IndeterminateException;
import io.concord.client.UnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Retries the removal of a lease, a lock or a registration until the cluster answers. They do not expire during an outage, because
 * the time of a cluster without a leader stands still.
 */
public final class GiveBack {
    public static final Duration PAUSE = Duration.ofSeconds(1);

    /** Limits the retries to an hour if each attempt fails at once, and to six hours with the default timeout. */
    public static final int RETRIES_MAX = 3_600;

    private GiveBack() {}

    /**
     * Starts a removal, and returns its first attempt.
     *
     * @param later runs a task after a pause, unless the client is closed by then
     */
    public static CompletableFuture<?> begin(
            BiConsumer<Duration, Runnable> later, Supplier<CompletableFuture<?>> removal) {
        return attempt(later, removal, RETRIES_MAX);
    }

    private static CompletableFuture<?> attempt(
            BiConsumer<Duration, Runnable> later, Supplier<CompletableFuture<?>> removal, int retries) {
        return removal.get().whenComplete((answer, failure) -> {
            if (failure != null && isUnanswered(cause(failure)) && retries > 0) {
                later.accept(PAUSE, () -> attempt(later, removal, retries - 1));
            }
        });
    }

    public static boolean isUnanswered(Throwable failure) {
        return failure instanceof UnavailableException || failure instanceof IndeterminateException;
    }
}
