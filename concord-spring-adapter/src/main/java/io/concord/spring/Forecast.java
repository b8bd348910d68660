package io.concord.spring;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Announces the evictions that follow a commit within the body of their method. That is the usual order if a method has {@code
 * Transactional} and {@code CacheEvict}. Without it, an instance that dies after its commit would leave the old value.
 */
final class Forecast {
    /** The transaction holds its locks meanwhile. After this time, it commits without the announcement. */
    private static final long WAIT_MILLIS_MAX = 1_000;

    private static final ThreadLocal<@Nullable Forecast> INNERMOST = new ThreadLocal<>();

    private final Consumer<@Nullable String> beforeCommit;
    private final @Nullable Forecast outer = INNERMOST.get();

    interface Body {
        @Nullable Object run() throws Throwable;
    }

    private Forecast(Consumer<@Nullable String> beforeCommit) {
        this.beforeCommit = beforeCommit;
    }

    /** @param beforeCommit gets the name of each transaction that is about to commit within the body */
    static @Nullable Object during(Consumer<@Nullable String> beforeCommit, Body body) throws Throwable {
        var forecast = new Forecast(beforeCommit);
        INNERMOST.set(forecast);
        try {
            return body.run();
        } finally {
            INNERMOST.set(forecast.outer);
        }
    }

    static void beforeCommit(@Nullable String transaction) {
        for (var each = INNERMOST.get(); each != null; each = each.outer) {
            each.beforeCommit.accept(transaction);
        }
    }

    static void await(CompletionStage<?> announcement) {
        var sent = announcement.toCompletableFuture();
        if (!sent.isDone()) {
            sent.copy()
                    .completeOnTimeout(null, WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
