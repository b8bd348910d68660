package io.concord.jcache.event;

import io.concord.jcache.api.UnavailableException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import javax.cache.CacheException;
import javax.cache.configuration.CacheEntryListenerConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of one cache (JSR-107 §8). They observe its watch from the first registration to the last deregistration. Safe
 * for use by several threads.
 *
 * <p>Synchronous listeners run on the watch's thread, one commit after the other, also for changes by other JVMs. A synchronous
 * listener that changes the cache itself waits for its own end, and fails at the timeout. Asynchronous listeners run in the same
 * order on a thread of their own. If that thread is 1,024 commits behind, further commits are lost, and logged.
 */
public final class CacheListeners<K, V> implements AutoCloseable {
    private final EventSource<K, V> source;
    private final ListenerThreads threads;
    private final Deliveries deliveries;
    private final List<Registration<K, V>> registrations = new CopyOnWriteArrayList<>();
    private final ReentrantLock lifecycle = new ReentrantLock();
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile @Nullable EventDispatcher<K, V> dispatcher;

    public CacheListeners(EventSource<K, V> source) {
        this.source = source;
        this.threads = new ListenerThreads(source.namespace());
        this.deliveries = new Deliveries(source.timeout(), threads.timer());
    }

    /** Returns the message for a listener of a cache with local values. Only entries in the cluster have events. */
    public static String unheard(String cache) {
        return "a listener of cache '" + cache
                + "' would not be called, because the cache has local values. Set concord.client.caches." + cache
                + ".values=shared, or concord.cache.caches[" + cache + "].values=shared in Spring Boot";
    }

    /**
     * Creates a listener and its filter, which receive every change from now on. Returns once the watch has started; the first
     * registration waits for that.
     *
     * @throws IllegalArgumentException if the configuration is already registered
     * @throws CacheException if the watch does not start within the operation timeout; nothing is registered then
     */
    public void register(CacheEntryListenerConfiguration<K, V> configuration) {
        lifecycle.lock();
        try {
            requireNew(configuration);
            var registration = new Registration<>(configuration);
            registrations.add(registration);
            try {
                awaitWatch();
            } catch (RuntimeException e) {
                remove(registration);
                throw e;
            }
        } finally {
            lifecycle.unlock();
        }
    }

    /** Removes a listener and closes it if it is closeable. Does nothing if no listener has this configuration. */
    public void deregister(CacheEntryListenerConfiguration<K, V> configuration) {
        lifecycle.lock();
        try {
            registrations.stream().filter(each -> each.isOf(configuration)).forEach(this::remove);
        } finally {
            lifecycle.unlock();
        }
    }

    /**
     * Completes once every synchronous listener has run for all changes up to and including a revision; at once if there is no
     * synchronous listener. Completes exceptionally with a {@link javax.cache.event.CacheEntryListenerException} if a listener
     * threw for the commit of exactly this revision, or if it is unknown at the operation timeout whether the listeners have run.
     * The write has succeeded in both cases.
     *
     * @param revision of a write that has changed an entry of this cache; for any other revision, the stage may take seconds
     */
    public CompletionStage<Void> delivered(long revision) {
        if (registrations.stream().noneMatch(Registration::isSynchronous)) {
            return CompletableFuture.completedStage(null);
        }
        var watch = dispatcher;
        return watch != null && watch.isRefused()
                ? CompletableFuture.failedStage(Deliveries.notificationUnknown("the watch of the cache has ended"))
                : deliveries.reached(revision);
    }

    /** Ends the watch, closes the listeners and releases all waiting writes. Idempotent. */
    @Override
    public void close() {
        closed.complete(null);
        lifecycle.lock();
        try {
            registrations.forEach(this::remove);
            deliveries.end();
            threads.close();
        } finally {
            lifecycle.unlock();
        }
    }

    private void requireNew(CacheEntryListenerConfiguration<K, V> configuration) {
        if (closed.isDone()) {
            throw new IllegalStateException("the cache " + source.namespace() + " is closed");
        }
        if (registrations.stream().anyMatch(each -> each.isOf(configuration))) {
            throw new IllegalArgumentException(
                    "a listener with this configuration is already registered with the cache " + source.namespace());
        }
    }

    private void awaitWatch() {
        var watch = dispatcher;
        if (watch == null) {
            watch = new EventDispatcher<>(source, registrations, deliveries, threads);
            dispatcher = watch;
            source.watch().join(watch);
        }
        await(watch.begin());
    }

    private void await(CompletableFuture<Void> start) {
        try {
            CompletableFuture.anyOf(start, closed).get(source.timeout().toMillis(), TimeUnit.MILLISECONDS);
            if (closed.isDone()) {
                throw new IllegalStateException("the cache " + source.namespace() + " was closed");
            }
        } catch (TimeoutException e) {
            throw new UnavailableException(
                    "the listener is not registered: the watch of the cache " + source.namespace()
                            + " did not start within " + source.timeout().toMillis() + " ms",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UnavailableException("the listener is not registered: the thread was interrupted", e);
        } catch (ExecutionException e) {
            throw new CacheException(
                    "the listener is not registered: the cache " + source.namespace() + " cannot be watched",
                    e.getCause());
        }
    }

    private void remove(Registration<K, V> registration) {
        if (registrations.remove(registration)) {
            if (registrations.isEmpty()) {
                endWatch();
            }
            if (registrations.stream().noneMatch(Registration::isSynchronous)) {
                deliveries.end();
            }
            registration.close();
        }
    }

    private void endWatch() {
        var watch = dispatcher;
        dispatcher = null;
        if (watch != null) {
            watch.close();
        }
    }
}
