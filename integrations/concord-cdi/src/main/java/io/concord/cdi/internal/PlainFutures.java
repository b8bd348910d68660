package io.concord.cdi.internal;

import io.concord.spi.Futures;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Turns a {@link Future} into a stage. It has no callback, and a waiting thread for each one would have no limit, so this class polls. */
final class PlainFutures {
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);

    private PlainFutures() {}

    static CompletionStage<?> toStage(Future<?> future) {
        // Helidon returns a subclass that gives the right value only to get.
        if (future.getClass() == CompletableFuture.class) {
            return (CompletableFuture<?>) future;
        }
        var result = new CompletableFuture<@Nullable Object>();
        if (isDone(future)) {
            complete(result, future);
        } else {
            poll(result, future, PAUSE_NANOS_MIN);
        }
        return result;
    }

    private static void poll(CompletableFuture<@Nullable Object> result, Future<?> future, long pauseNanos) {
        CompletableFuture.delayedExecutor(pauseNanos, TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() -> {
                    if (isDone(future)) {
                        CompletableFuture.runAsync(() -> complete(result, future));
                    } else {
                        poll(result, future, Math.min(PAUSE_NANOS_MAX, pauseNanos + pauseNanos / 8));
                    }
                });
    }

    private static boolean isDone(Future<?> future) {
        try {
            return future.isDone();
        } catch (RuntimeException e) {
            // EJB's AsyncResult has its value from the start, and supports only get.
            return true;
        }
    }

    private static void complete(CompletableFuture<@Nullable Object> result, Future<?> done) {
        try {
            result.complete(done.get());
        } catch (ExecutionException e) {
            result.completeExceptionally(Objects.requireNonNullElse(e.getCause(), e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            result.completeExceptionally(e);
        } catch (RuntimeException e) {
            result.completeExceptionally(e);
        }
    }

    /** Returns a future with the result of a stage. Its cancellation also cancels the method's own future. */
    static Future<?> cancelling(Future<?> ofMethod, CompletionStage<?> stage) {
        var result = new CompletableFuture<@Nullable Object>() {
            @Override
            public boolean cancel(boolean mayInterrupt) {
                boolean isCancelled = super.cancel(mayInterrupt);
                ofMethod.cancel(mayInterrupt);
                return isCancelled;
            }
        };
        stage.whenComplete((value, thrown) -> Futures.completeUnwrapped(result, value, thrown));
        return result;
    }
}
