package io.concord.cache.adapter;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the refreshes that an application asks for run one at a time for each key. Their puts would otherwise evict each other. A call
 * cannot share the running refresh, which may have read its data before the caller's change. So all later calls share the next one.
 * Thread-safe.
 *
 * @param <V> the result of a refresh
 */
public final class QueuedRefreshes<V extends @Nullable Object> {
    /** A refresh that takes longer counts as hung, as a load does. */
    private static final long HUNG_SECONDS = 30;

    /** The last refresh of each key, until it ends. */
    private final Map<Object, Run<V>> lastByKey = new ConcurrentHashMap<>();

    /** The threads that are starting a refresh. A loader that asks for a refresh must not wait for itself. */
    private final Set<Thread> starting = ConcurrentHashMap.newKeySet();

    private static final class Run<V extends @Nullable Object> {
        final CompletableFuture<V> result = new CompletableFuture<>();

        /** Completes when the run no longer occupies the thread that has asked for it. A synchronous loader has ended by then. */
        final CompletableFuture<Boolean> released = new CompletableFuture<>();

        volatile boolean hasBegun;
    }

    /**
     * Returns the result of a refresh that begins after this call. If the loader is synchronous, that refresh has ended when this returns.
     * Cancelling the result cancels the refresh, unless it was queued, because other callers may share it then.
     *
     * @param refresh loads and puts. It runs on this thread, unless an asynchronous refresh is under way
     */
    public CompletableFuture<V> run(Object key, Supplier<CompletableFuture<V>> refresh) {
        var own = new Run<V>();
        var before = new AtomicReference<@Nullable Run<V>>();
        var next = lastByKey.compute(key, (same, last) -> {
            before.set(last);
            return last == null || last.hasBegun ? own : last;
        });
        var earlier = before.get();
        if (next != own) {
            awaitRelease(next);
            return next.result.copy();
        }
        own.result.whenComplete((value, failure) -> lastByKey.remove(key, own));
        try {
            return earlier == null ? begin(own, refresh) : queue(earlier, own, refresh);
        } finally {
            own.released.complete(true);
        }
    }

    private CompletableFuture<V> queue(Run<V> earlier, Run<V> own, Supplier<CompletableFuture<V>> refresh) {
        var ended = earlier.result
                .handle((value, failure) -> true)
                .completeOnTimeout(false, HUNG_SECONDS, TimeUnit.SECONDS);
        awaitRelease(earlier);
        if (ended.isDone()) {
            return begin(own, refresh).copy();
        }
        ended.thenRunAsync(() -> begin(own, refresh));
        return own.result.copy();
    }

    private void awaitRelease(Run<V> run) {
        if (!starting.contains(Thread.currentThread())) {
            run.released
                    .copy()
                    .completeOnTimeout(false, HUNG_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
    }

    /** An exception of the loader reaches this thread, and the callers that share the refresh. */
    private CompletableFuture<V> begin(Run<V> run, Supplier<CompletableFuture<V>> refresh) {
        run.hasBegun = true;
        boolean isOutermost = starting.add(Thread.currentThread());
        try {
            var started = refresh.get();
            started.whenComplete((value, failure) -> {
                if (failure == null) {
                    run.result.complete(value);
                } else {
                    run.result.completeExceptionally(failure);
                }
            });
            return started;
        } catch (RuntimeException | Error e) {
            run.result.completeExceptionally(e);
            throw e;
        } finally {
            if (isOutermost) {
                starting.remove(Thread.currentThread());
            }
        }
    }
}
