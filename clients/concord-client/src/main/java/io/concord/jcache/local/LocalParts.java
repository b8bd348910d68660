package io.concord.jcache.local;

import io.concord.cache.BulkRead;
import io.concord.cache.CacheEngine;
import io.concord.cache.EngineParts;
import io.concord.cache.WriteOrder;
import io.concord.cache.internal.DirectMisses;
import io.concord.cache.internal.LeaseWait;
import io.concord.cache.local.MapAccess;
import io.concord.cache.operation.NearReads;
import io.concord.cache.setup.ExpiryRules;
import io.concord.cache.setup.SetupResolver;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.Outage;
import io.concord.jcache.api.Values;
import io.concord.jcache.operation.CacheWiring;
import io.concord.jcache.operation.Call;
import io.concord.jcache.operation.JCacheIntegration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The engine of one local cache, and the state that its reads and writes share. The engine gets neither the loader, the writer nor the
 * statistics of JSR-107, because JCache has its own rules for them.
 */
// Justification: each operation checks the types of its key and value.
@SuppressWarnings("unchecked")
public final class LocalParts<K, V> {
    private static final int STRIPES = 64;

    final CacheWiring<K, V> wiring;
    final LocalPolicy policy;
    final CachedResults results;
    final MapAccess contents;
    final LocalExpiry expiry;
    final StateWarnings warnings;
    final SpringCheck spring;
    final boolean readsThrough;
    final boolean putAfterMissIsLoad;
    final DirectMisses misses = new DirectMisses();
    final KeyLocks locks;
    private final WriteOrder state;

    /** Until the first put, a read needs no {@linkplain #monitorOf monitor}. */
    volatile boolean hasPuts;

    private final Object[] stripes = Stream.generate(Object::new).limit(STRIPES).toArray();

    /** The steps of {@code background} must run on the threads of the manager. */
    public LocalParts(CacheEngine engine, SetupResolver settings, Call<K, V> background, Outage outage) {
        this.wiring = background.wiring();
        this.locks = new KeyLocks(wiring.timeout());
        this.policy = new LocalPolicy(
                settings.name(), settings.mode(Optional.of(Values.LOCAL), Optional.empty()), outage, null);
        var setup = settings.ofLocalValues();
        var plain = JCacheIntegration.of(wiring.withoutIntegration(), background.where());
        boolean isStandard = wiring.expiry().isFixed();
        this.results = engine.results(
                policy,
                plain,
                new NearReads<>(plain.entries(), false),
                isStandard ? setup.expiry() : ExpiryRules.UNSET);
        this.state = EngineParts.of(results).state();
        this.contents =
                new MapAccess(Objects.requireNonNull(EngineParts.of(results).local()));
        this.expiry = new LocalExpiry(wiring.expiry(), contents, isStandard);
        this.warnings = new StateWarnings(settings.name(), contents);
        this.spring = new SpringCheck(contents);
        this.readsThrough = wiring.readsThrough();
        // If the loader loads the values, each put is a change.
        this.putAfterMissIsLoad = setup.putAfterMissIsLoad() && !readsThrough;
    }

    /** A put holds this monitor between dropping the old value and storing the new one, so that a read does not miss both. */
    Object monitorOf(Object key) {
        return stripes[Math.floorMod(key.hashCode(), STRIPES)];
    }

    /** Returns the valid value. This counts as a read only in an outage, or while a write of the Raft log is under way. */
    @Nullable V peek(K key) {
        if (!(contents.entries().isLeased() || catchesUp()) || !state.isApplied()) {
            return typed(results.get(key));
        }
        synchronized (monitorOf(key)) {
            return typed(contents.peek(key));
        }
    }

    private boolean catchesUp() {
        if (policy.isOffline() || !results.isLocal()) {
            return false;
        }
        var valid =
                state.availability.limit(contents.entries().whenValid(), false).toCompletableFuture();
        policy.awaitRead(valid);
        return valid.exceptionally(tolerated -> false).getNow(false);
    }

    /** Returns the values of keys that the caller has just missed. Shares the loads with other callers. */
    Map<K, V> load(Set<K> missing) {
        var loaded = new HashMap<K, V>();
        try {
            return ((BulkRead.Source) results).getAll(missing, keys -> {
                var values = wiring.loader().loadAll(keys);
                loaded.putAll(values);
                return values;
            });
        } finally {
            loaded.forEach(expiry::loaded);
        }
    }

    /** Restarts the time to idle of a value from {@link #peek}. */
    void access(K key, V value) {
        contents.entries().find(key);
        expiry.accessed(key, value);
    }

    /** Counts the result of {@link #peek} as a read by the application. */
    void countRead(K key, boolean found) {
        wiring.statistics().get(found, System.nanoTime());
        misses.seen(key, found);
    }

    /** Lets this instance catch up before an operation that reads no value. */
    void awaitLease() {
        policy.awaitRead(((LeaseWait) results).whenReadyOrLate());
    }

    @Nullable V typed(@Nullable Object value) {
        return (V) value;
    }

    List<K> keys() {
        return (List<K>) contents.keys();
    }

    /** Begins to send the evictions that an outage has delayed. Returns an action that waits for them. */
    public Runnable flush() {
        return policy.flush(results);
    }
}
