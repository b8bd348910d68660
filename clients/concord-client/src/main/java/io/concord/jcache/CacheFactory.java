package io.concord.jcache;

import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Namespace;
import io.concord.jcache.event.CacheListeners;
import io.concord.jcache.event.EventSource;
import io.concord.jcache.near.Borrower;
import io.concord.jcache.near.NearCache;
import io.concord.jcache.near.NearLimits;
import io.concord.jcache.operation.Arguments;
import io.concord.jcache.operation.CacheWiring;
import io.concord.jcache.operation.EntryStore;
import io.concord.jcache.operation.ExpiryRules;
import io.concord.jcache.operation.KeyLanes;
import io.concord.jcache.operation.LocalReads;
import io.concord.jcache.operation.NamespaceOpening;
import io.concord.jcache.operation.ReadThrough;
import io.concord.jcache.operation.WriteThrough;
import io.concord.transport.SharedWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import javax.cache.configuration.CompleteConfiguration;
import javax.cache.configuration.Configuration;
import javax.cache.configuration.Factory;
import javax.cache.expiry.Duration;
import javax.cache.expiry.ExpiryPolicy;
import javax.cache.expiry.ModifiedExpiryPolicy;
import org.jspecify.annotations.Nullable;

/** Creates the caches of one manager. */
record CacheFactory(
        ConcordCacheManager manager, ManagerEnvironment environment, ManagerThreads threads, Borrower borrower) {

    /**
     * Creates an open cache and starts to create its namespace, without waiting for the cluster unless there are listeners.
     *
     * @throws IllegalArgumentException if the name or the configuration is invalid
     * @throws UnsupportedOperationException if the configuration requires storage by reference
     */
    <K, V> ClusteredCache<K, V> make(String name, Configuration<K, V> given) {
        var namespace = namespace(name);
        var configuration = new LiveConfiguration<>(given);
        var complete = configuration.copy();
        var beans = CacheBeans.of(manager.getURI(), name, configuration);
        var loader = new ReadThrough<K, V>(made(complete.getCacheLoaderFactory()), complete.isReadThrough());
        var lanes = new KeyLanes(threads.timer());
        var writer = new WriteThrough<K, V>(
                complete.isWriteThrough() ? made(complete.getCacheWriterFactory()) : null, lanes);
        var policy = policy(name, complete);
        var watch = new SharedWatch(observer -> environment.connection().watch(namespace, observer), threads.timer());
        var store = store(namespace, configuration, near(namespace, watch));
        var listeners = new Listeners<K, V>(store.opening(), threads.steps());
        var wiring = new CacheWiring<K, V>(
                new Arguments<>(configuration.keyType(), configuration.valueType()),
                store,
                new ExpiryRules(policy),
                loader,
                writer,
                lanes,
                beans.statistics(),
                listeners::delivered,
                environment.timeout());
        wiring.warnIfNearCacheIsUnused();
        var ahead = new AheadLoader<>(wiring, threads.loads(), threads.steps());
        var cache = new ClusteredCache<>(
                manager,
                new OpenCache<>(
                        name,
                        configuration,
                        wiring,
                        new LocalReads<>(wiring, environment.near().sharing().getOrDefault(name, false)),
                        ahead,
                        listeners,
                        beans,
                        new CacheLifeCycle(
                                name,
                                resources(
                                        environment.connection().onNewCluster(store::forgetCluster),
                                        beans,
                                        listeners,
                                        watch,
                                        store.near(),
                                        store.opening(),
                                        ahead,
                                        loader.loader(),
                                        writer.writer(),
                                        policy)),
                        threads.steps()));
        listeners.bind(new CacheListeners<>(
                new EventSource<>(cache, namespace, store.keys(), store.values(), watch, environment.timeout())));
        opened(cache, complete, watch);
        return cache;
    }

    /** Creates the namespace, registers listeners and MBeans, and starts the watch. If that fails, closes the cache again. */
    private static <K, V> void opened(
            ClusteredCache<K, V> cache, CompleteConfiguration<K, V> configuration, SharedWatch watch) {
        var open = cache.open();
        open.wiring().store().opening().begin();
        try {
            configuration.getCacheEntryListenerConfigurations().forEach(open.listeners()::register);
            watch.begin();
            open.beans().enableStatistics(configuration.isStatisticsEnabled());
            open.beans().enableManagement(configuration.isManagementEnabled());
        } catch (RuntimeException | Error e) {
            open.lifeCycle().close();
            throw e;
        }
    }

    /**
     * Returns the configured expiry policy. If there is none, applies the cache's time to live from the settings: containers
     * create caches without a policy, and their entries might never expire.
     */
    private ExpiryPolicy policy(String name, CompleteConfiguration<?, ?> configuration) {
        var given =
                Objects.requireNonNull(configuration.getExpiryPolicyFactory().create(), "expiry policy");
        var ttl = environment.ttls().get(name);
        if (ttl != null && !ExpiryRules.isUnset(given)) {
            System.getLogger(CacheFactory.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "concord.client.caches." + name
                                    + ".time-to-live has no effect: the cache was created with an expiry policy");
        }
        return ttl != null && ExpiryRules.isUnset(given)
                ? new ModifiedExpiryPolicy(new Duration(TimeUnit.MILLISECONDS, ttl.toMillis()))
                : given;
    }

    private <K, V> EntryStore<K, V> store(Namespace namespace, LiveConfiguration<K, V> configuration, NearCache near) {
        return new EntryStore<>(
                environment.connection(),
                namespace,
                new NamespaceOpening(
                        environment.connection(),
                        namespace,
                        environment.eviction(namespace.name()),
                        environment.caches().reopens()),
                environment.codecs().keys(configuration.keyType()),
                environment.codecs().values(configuration.valueType()),
                environment.unreadableIsMiss(),
                near);
    }

    private NearCache near(Namespace namespace, SharedWatch watch) {
        var connection = environment.connection();
        var settings = environment.near();
        var limits = new NearLimits(settings.entriesMax(), settings.bytesMax());
        return switch (settings.modes().getOrDefault(namespace.name(), settings.mode())) {
            case COHERENT ->
                namespace.equals(Namespace.DEFAULT)
                        ? NearCache.validated(connection, namespace, limits)
                        : borrower.open(namespace, limits);
            case OFF -> NearCache.none(connection, namespace);
            case VALIDATED -> NearCache.validated(connection, namespace, limits);
            case BOUNDED -> {
                var near = NearCache.bounded(connection, namespace, limits, settings.staleness(), connection::nanoTime);
                watch.join(near);
                yield near;
            }
        };
    }

    static Namespace namespace(String name) {
        try {
            return new Namespace(name);
        } catch (InvalidValueException e) {
            throw new IllegalArgumentException(
                    "the cache name is invalid; it is also the name of the cache's namespace in the cluster: "
                            + e.getMessage(),
                    e);
        }
    }

    private static <T> @Nullable T made(@Nullable Factory<T> factory) {
        return factory == null ? null : factory.create();
    }

    private static List<AutoCloseable> resources(@Nullable Object... candidates) {
        var resources = new ArrayList<AutoCloseable>();
        for (var candidate : candidates) {
            if (candidate instanceof AutoCloseable resource) {
                resources.add(resource);
            }
        }
        return resources;
    }
}
