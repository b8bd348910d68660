package io.concord.client.internal.call;

import static io.concord.spi.Failures.cause;
import static io.concord.spi.Failures.unchecked;

import io.concord.client.ConcordException;
import io.concord.client.HeldLock;
import io.concord.client.IndeterminateException;
import io.concord.client.RefusedException;
import io.concord.client.UnavailableException;
import io.concord.core.protocol.ErrorCode;
import io.concord.spi.Futures;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Waits for the futures of the asynchronous methods. An exception gets the stack trace of the waiting thread. If that thread is
 * interrupted, its interrupt flag stays set, and the future is cancelled.
 */
public final class Waiting {
    private static final String INTERRUPTED = "the thread was interrupted while it waited for the cluster; ";

    private Waiting() {}

    public static <T> T forRead(CompletableFuture<T> future) {
        return await(future, "nothing was changed", UnavailableException::new);
    }

    public static <T> T forChange(CompletableFuture<T> future) {
        return await(future, "the outcome of the change is unknown", IndeterminateException::new);
    }

    public static HeldLock forLock(CompletableFuture<HeldLock> future) {
        return await(future, "the request for the lock is withdrawn", UnavailableException::new);
    }

    /** Waits like the methods of {@code java.util.concurrent}: an interrupt clears the flag and cancels the future. */
    public static <T> T interruptibly(CompletableFuture<T> future) throws InterruptedException {
        Futures.awaitOrCancel(future);
        return uninterruptibly(future);
    }

    /** Waits even if the thread is interrupted. */
    public static <T> T uninterruptibly(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw thrown(e);
        }
    }

    /** Waits until the future has completed, also if it fails, but not longer than the timeout. */
    public static void quietly(CompletableFuture<?> end, Duration timeout) {
        try {
            end.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | CancellationException e) {
            // The cluster learns of the end when the time to live is over.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the lock; empty if another caller holds it. */
    public static Optional<HeldLock> unlessHeld(Supplier<HeldLock> acquiring) {
        try {
            return Optional.of(acquiring.get());
        } catch (RefusedException e) {
            if (Failures.isRefusal(e, ErrorCode.LOCK_HELD)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Like {@link #unlessHeld(Supplier)}. If the caller gives up, the request is withdrawn, or a lock that has just come is released. */
    public static CompletableFuture<Optional<HeldLock>> unlessHeld(CompletableFuture<HeldLock> acquiring) {
        var result = new Awaited<Optional<HeldLock>>();
        acquiring.whenComplete((lock, thrown) -> {
            if (thrown == null) {
                if (!result.complete(Optional.of(lock))) {
                    lock.closeAsync();
                }
            } else if (Failures.isRefusal(cause(thrown), ErrorCode.LOCK_HELD)) {
                result.complete(Optional.empty());
            } else {
                result.completeExceptionally(cause(thrown));
            }
        });
        result.afterwards(() -> acquiring.cancel(true));
        return result;
    }

    private static <T> T await(
            CompletableFuture<T> future, String effect, BiFunction<String, Throwable, ConcordException> interruption) {
        try {
            return interruptibly(future);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interruption.apply(INTERRUPTED + effect, e);
        }
    }

    private static RuntimeException thrown(CompletionException failed) {
        var cause = cause(failed);
        if (cause instanceof ConcordException failure) {
            failure.fillInStackTrace();
        }
        return unchecked(cause);
    }
}
