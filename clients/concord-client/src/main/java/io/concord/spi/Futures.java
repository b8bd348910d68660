package io.concord.spi;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Completes futures, and waits for them. */
public final class Futures {
    private Futures() {}

    /** Completes the future with the failure if there is one, and otherwise with the value. */
    public static <T extends @Nullable Object> void complete(
            CompletableFuture<T> future, @Nullable T value, @Nullable Throwable failure) {
        if (failure == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(failure);
        }
    }

    /** Like {@link #complete}, but passes on the {@linkplain Failures#cause cause} of a {@code CompletionException} or {@code ExecutionException}. */
    public static <T extends @Nullable Object> void completeUnwrapped(
            CompletableFuture<T> future, @Nullable T value, @Nullable Throwable failure) {
        complete(future, value, failure == null ? null : Failures.cause(failure));
    }

    /**
     * Waits until the future is done, like the methods of {@code java.util.concurrent}: an interrupt clears the flag and cancels the
     * future. The caller then takes the value or the failure from the future.
     */
    public static void awaitOrCancel(CompletableFuture<?> future) throws InterruptedException {
        try {
            future.get();
        } catch (InterruptedException e) {
            if (future.cancel(true)) {
                throw e;
            }
            // The answer came first. It may be a lock, which only the caller can release.
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            // The caller gets this failure from the future.
        }
    }
}
