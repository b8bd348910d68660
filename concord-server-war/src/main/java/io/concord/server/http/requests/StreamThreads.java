package io.concord.server.http.requests;

import io.concord.server.service.NamedThreads;
import io.concord.server.service.UnavailableException;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Threads for responses that take as long as their reader needs, so that slow readers delay only each other. */
@ApplicationScoped
public class StreamThreads {
    /** Maximum number of streamed responses at once on a node. */
    static final int STREAMS_MAX = 16;

    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            0, STREAMS_MAX, 30, TimeUnit.SECONDS, new SynchronousQueue<>(), new NamedThreads("concord-stream"));

    /**
     * Runs the next step on a thread of this pool, together with the steps that depend on the returned stage. Fails as {@code
     * too-many-requests} if all threads are busy.
     */
    public <T, R> CompletionStage<R> continued(CompletionStage<T> stage, Function<T, R> next) {
        return stage.thenCompose(value -> {
            var result = new CompletableFuture<R>();
            run(threads, () -> complete(result, next, value), result);
            return result;
        });
    }

    private static <R> void run(Executor threads, Runnable task, CompletableFuture<R> result) {
        try {
            threads.execute(task);
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(UnavailableException.overloaded("this node sends at most " + STREAMS_MAX
                    + " streamed responses at once, and all of them are in use; retry later or request pages"));
        }
    }

    private static <T, R> void complete(CompletableFuture<R> result, Function<T, R> next, T value) {
        try {
            result.complete(next.apply(value));
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    @PreDestroy
    public void stop() {
        threads.shutdownNow();
    }
}
