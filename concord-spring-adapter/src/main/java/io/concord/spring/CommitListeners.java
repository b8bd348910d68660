package io.concord.spring;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Tells the running calls of a thread that a transaction within their bodies is about to commit. */
final class CommitListeners {
    /** The transaction holds its locks meanwhile. After this time, it commits without the announcement. */
    private static final long WAIT_MILLIS_MAX = 1_000;

    private static final ThreadLocal<@Nullable CommitListeners> INNERMOST = new ThreadLocal<>();

    private final Consumer<@Nullable String> beforeCommit;
    private final @Nullable CommitListeners outer = INNERMOST.get();

    private CommitListeners(Consumer<@Nullable String> beforeCommit) {
        this.beforeCommit = beforeCommit;
    }

    /** @param beforeCommit gets the name of each transaction that is about to commit within the body */
    static @Nullable Object during(Consumer<@Nullable String> beforeCommit, LoadingThreads.Step<Object, Throwable> body)
            throws Throwable {
        var listeners = new CommitListeners(beforeCommit);
        INNERMOST.set(listeners);
        try {
            return body.run();
        } finally {
            INNERMOST.set(listeners.outer);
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
