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
 * Takes removal events to the application's executor. An event arises under the engine's lock, often on the thread that confirms
 * invalidations. The executor may run its tasks at once, so it gets the event later: from the application's thread that has caused the
 * event, or else from the common pool. Thread-safe.
 */
final class ListenerCalls {
    private final RemovalListener<Object, Object> listener;
    private final Options options;
    private final Queue<Runnable> ofEngine = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queued = new AtomicInteger();

    // Justification: each cache has its own events, and a thread has a list only during an operation.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable List<Runnable>> ofOperation = new ThreadLocal<>();

    ListenerCalls(RemovalListener<Object, Object> listener, Options options) {
        this.listener = listener;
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
            events.forEach(this::submit);
        }
    }

    void add(Object key, Object value, RemovalCause cause) {
        Runnable event = () -> call(key, value, cause);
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
            submit(ofEngine.remove());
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

    private void call(Object key, Object value, RemovalCause cause) {
        try {
            listener.onRemoval(key, value, cause);
        } catch (Throwable e) {
            options.warn("the removal listener has failed", e);
        }
    }
}
