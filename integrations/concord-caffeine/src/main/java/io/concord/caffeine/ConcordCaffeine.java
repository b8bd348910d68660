package io.concord.caffeine;

import static java.util.Objects.requireNonNull;

import io.concord.cache.adapter.DirectCache;
import io.concord.cache.adapter.EngineManager;
import java.util.Map;
import java.util.Properties;
import javax.cache.CacheManager;

/**
 * Builds caches with the interfaces of Caffeine or Guava. Each instance of the application keeps its own values. When an invalidation
 * returns, no instance returns the stale value any more. Thread-safe.
 *
 * <pre>{@code
 * LoadingCache<Long, User> users = caches.newBuilder("users").maximumSize(10_000).build(this::find);
 * }</pre>
 *
 * <p>With Spring Boot or CDI, inject this class, so that its caches follow transactions. See {@code docs/caches/caffeine.md}.
 */
public final class ConcordCaffeine implements AutoCloseable {
    private final DirectCache.Source source;

    ConcordCaffeine(DirectCache.Source source) {
        this.source = source;
    }

    /**
     * Returns caches with a connection of their own, which environment variables and {@code concord.properties} configure. Only the
     * first use of a cache reads those settings and connects, so a static field can hold the result.
     */
    public static ConcordCaffeine create() {
        return create(new Properties());
    }

    /** Like {@link #create()}, with further settings of {@code docs/reference/client-configuration.md}. */
    public static ConcordCaffeine create(Properties settings) {
        return new ConcordCaffeine(new OwnConnection(settings));
    }

    /**
     * Returns caches that use the connection of a JCache manager, and close with that manager. They follow no transactions.
     *
     * @throws IllegalArgumentException if the manager belongs to another provider
     */
    public static ConcordCaffeine of(CacheManager manager) {
        return new ConcordCaffeine(EngineManager.of(manager));
    }

    /**
     * Replaces {@code Caffeine.newBuilder()}.
     *
     * @param name the same in all instances. Two caches with one name have their own values, and share their invalidations
     */
    public ConcordCaffeineBuilder<Object, Object> newBuilder(String name) {
        return new ConcordCaffeineBuilder<>(source, requireNonNull(name, "name"));
    }

    /** Like {@link #newBuilder}, in place of Guava's {@code CacheBuilder.newBuilder()}. It needs Guava on the class path. */
    public GuavaCacheBuilder<Object, Object> newGuavaBuilder(String name) {
        return new GuavaCacheBuilder<>(newBuilder(name));
    }

    /**
     * Returns an unmodifiable copy of the entries that this instance has now. Other instances have other keys, so do not choose the keys
     * to invalidate from it.
     *
     * @param view the {@code asMap()} of a cache that this class has built
     */
    public static <K, V> Map<K, V> localSnapshot(Map<K, V> view) {
        if (view instanceof MapView<K, V> own) {
            return own.snapshot();
        }
        throw new IllegalArgumentException("a " + view.getClass().getName()
                + " has no local snapshot; pass the asMap() of a cache of ConcordCaffeine");
    }

    /** Closes the connection of {@link #create()} and its caches, so that no other instance waits for this one. Otherwise does nothing. */
    @Override
    public void close() {
        if (source instanceof OwnConnection own) {
            own.close();
        }
    }
}
