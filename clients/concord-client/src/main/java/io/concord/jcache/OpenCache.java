package io.concord.jcache;

import io.concord.cache.cluster.NearReads;
import io.concord.cache.setup.SetupResolver;
import io.concord.jcache.operation.CacheWiring;
import java.util.concurrent.Executor;

/**
 * The parts of an open cache.
 *
 * @param steps runs the steps of asynchronous operations
 */
record OpenCache<K, V>(
        String name,
        LiveConfiguration<K, V> configuration,
        SetupResolver settings,
        CacheWiring<K, V> wiring,
        NearReads<V> local,
        AheadLoader<K, V> loader,
        Listeners<K, V> listeners,
        CacheBeans beans,
        CacheLifeCycle lifeCycle,
        Executor steps) {}
