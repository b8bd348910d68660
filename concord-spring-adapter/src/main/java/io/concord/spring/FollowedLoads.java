package io.concord.spring;

import io.concord.cache.adapter.LoadingThreads;
import io.concord.spring.DatabaseFollower.Basis;
import io.concord.spring.DatabaseFollower.Load;
import io.concord.spring.internal.transaction.DatabaseWork;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Records which tables a load reads, for a cache that evicts a result when one of its tables changes. Loads can nest, so this class knows the
 * innermost one of each thread.
 */
final class FollowedLoads {
    private static final ThreadLocal<@Nullable Load> INNERMOST = new ThreadLocal<>();

    /** Spares each hit the thread-local in an application that follows no database. */
    private static volatile boolean isUsed;

    private FollowedLoads() {}

    static @Nullable Load current() {
        return isUsed ? INNERMOST.get() : null;
    }

    /** @param isAsynchronous whether the body returns a future or a publisher */
    static <T, E extends Throwable> @Nullable T record(
            DatabaseFollower follower, boolean isAsynchronous, LoadingThreads.Step<T, E> body, Consumer<Basis> ended)
            throws E {
        OptionalLong oldestData = DatabaseWork.oldestData();
        if (!isUsed) {
            isUsed = true;
        }
        var outer = INNERMOST.get();
        var load = follower.beginLoad(oldestData);
        INNERMOST.set(load);
        Object content = null;
        try {
            T result = body.run();
            if (!isAsynchronous) {
                content = result;
            } else if (result instanceof CompletableFuture<?> future && future.isDone()) {
                content = future.isCompletedExceptionally() ? null : future.join();
            } else {
                load.doubt("its result completes after the method has returned, so its SQL is not seen");
            }
            return result;
        } finally {
            INNERMOST.set(outer);
            ended.accept(load.end(content));
        }
    }
}
