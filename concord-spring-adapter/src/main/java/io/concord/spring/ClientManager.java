package io.concord.spring;

import io.concord.cache.adapter.EngineManager;
import io.concord.jcache.ConcordCachingProvider;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.ConcordCaches;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.EternalExpiryPolicy;
import org.jspecify.annotations.Nullable;

/**
 * The JCache manager behind a {@link ConcordCacheManager}. Either the application provides it, or this class opens it. Closes
 * only what it opened or created itself.
 */
final class ClientManager {
    private final CacheManager manager;
    private final @Nullable ConcordCachingProvider provider;
    private final Set<Cache<?, ?>> created = ConcurrentHashMap.newKeySet();

    private final Map<String, CacheSettings> creating = new ConcurrentHashMap<>();

    private ClientManager(CacheManager manager, @Nullable ConcordCachingProvider provider) {
        this.manager = manager;
        this.provider = provider;
        if (provider == null && manager instanceof ConcordCaches concord) {
            // The client must know at its creation that a cache has local values.
            concord.configureCaches(cache ->
                    Optional.ofNullable(creating.get(cache.getName())).ifPresent(settings -> settings.applyTo(cache)));
        }
    }

    static ClientManager given(CacheManager manager) {
        return new ClientManager(manager, null);
    }

    /**
     * Opens a manager with a provider of its own, so that no other code gets the same manager and closes it.
     *
     * @throws javax.cache.CacheException if the settings are invalid
     */
    static ClientManager open(@Nullable URI uri, @Nullable ClassLoader loader, Properties properties) {
        var provider = new ConcordCachingProvider();
        return new ClientManager(provider.getCacheManager(uri, loader, properties), provider);
    }

    /** Applies the settings also to caches that Spring does not use, unless the manager belongs to the application. */
    ClientManager configured(Function<String, CacheSettings> settings, boolean statistics) {
        if (provider != null) {
            manager.getProperties().putIfAbsent(ConcordCaches.OWNER, "Spring");
            manager.unwrap(ConcordCaches.class).configureCaches(cache -> {
                settings.apply(cache.getName()).applyTo(cache);
                if (statistics) {
                    manager.enableStatistics(cache.getName(), true);
                }
            });
        }
        return this;
    }

    boolean isCreating(String name) {
        return creating.containsKey(name);
    }

    CacheManager manager() {
        return manager;
    }

    /** Returns the cache that the application created in the manager, or creates it. Does not wait for the cluster. */
    @SuppressWarnings("unchecked")
    ConcordCache<Object, Object> cache(String name, CacheSettings settings, boolean statistics) {
        Cache<Object, Object> existing = manager.getCache(name);
        ConcordCache<Object, Object> cache =
                (existing == null ? create(name, settings, statistics) : existing).unwrap(ConcordCache.class);
        settings.applyTo(cache);
        cache.useForResults(settings.eviction(), existing == null);
        return cache;
    }

    /** See {@link EngineManager#openLocal}. */
    ConcordCache<Object, Object> openLocal(String name, Map<String, String> settings, boolean statistics) {
        var cache = EngineManager.of(manager).openLocal(name, settings);
        created.add(cache);
        if (statistics) {
            manager.enableStatistics(name, true);
        }
        // A manager that is no bean has not asked for the stamp that its first transactions need.
        manager.unwrap(ConcordCaches.class).prepareForTransactions();
        return cache;
    }

    private Cache<Object, Object> create(String name, CacheSettings settings, boolean statistics) {
        var expiry = settings.expiry().orElseGet(EternalExpiryPolicy::factoryOf);
        creating.put(name, settings);
        try {
            var configuration = new MutableConfiguration<Object, Object>()
                    .setExpiryPolicyFactory(expiry)
                    .setStatisticsEnabled(statistics)
                    .setManagementEnabled(statistics);
            var cache = manager instanceof EngineManager own
                    ? own.createCache(name, configuration, settings.atCreation())
                    : manager.createCache(name, configuration);
            created.add(cache);
            return cache;
        } finally {
            creating.remove(name);
        }
    }

    /** Closes the caches and the provider that this object opened, and nothing else. Entries stay in the cluster. */
    void close() {
        created.forEach(Cache::close);
        if (provider != null) {
            provider.close();
        }
    }
}
