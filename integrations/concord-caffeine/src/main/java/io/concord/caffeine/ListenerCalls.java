package io.concord.caffeine;

import com.github.benmanes.caffeine.cache.RemovalCause;
import com.github.benmanes.caffeine.cache.RemovalListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls the application's removal listener and its counter of evictions outside the cache's lock. An event arises under that lock, often
 * on the thread that confirms invalidations. So it is passed on later: by the application's thread that has caused it, or else by the
 * common pool. Thread-safe.
 */
final class ListenerCalls {
    private final Options options;
    private final Queue<Runnable> ofEngine = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queued = new AtomicInteger();

    // Justification: each cache has its own events, and a thread has a list only during an operation.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable List<Runnable>> ofOperation = new ThreadLocal<>();

    ListenerCalls(Options options) {
        this.options = options;
    }

    <T extends @Nullable Object> T during(Supplier<T> operation) {
        if (ofOperation.get() != null) {
            return operation.get();
        }
        var events = new ArrayList<Runnable>();
        ofOperation.set(events);
        try {
            return operation.get();
        } finally {
            ofOperation.remove();
            events.forEach(Runnable::run);
        }
    }

    void report(Object key, Object value, RemovalCause cause) {
        var listener = options.listener();
        if (listener != null) {
            add(() -> submit(() -> call(listener, key, value, cause)));
        }
    }

    /** The event must not throw. */
    void add(Runnable event) {
        var own = ofOperation.get();
        if (own != null) {
            own.add(event);
            return;
        }
        ofEngine.add(event);
        if (queued.getAndIncrement() == 0) {
            ForkJoinPool.commonPool().execute(this::drain);
        }
    }

    private void drain() {
        do {
            ofEngine.remove().run();
        } while (queued.decrementAndGet() > 0);
    }

    private void submit(Runnable event) {
        try {
            options.executor().execute(event);
        } catch (Throwable e) {
            options.warn("the executor has refused a removal event, so the listener runs on this thread", e);
            event.run();
        }
    }

    private void call(RemovalListener<Object, Object> listener, Object key, Object value, RemovalCause cause) {
        try {
            listener.onRemoval(key, value, cause);
        } catch (Throwable e) {
            options.warn("the removal listener has failed", e);
        }
    }
}
