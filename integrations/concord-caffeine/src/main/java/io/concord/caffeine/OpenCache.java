package io.concord.caffeine;

import static java.util.Objects.requireNonNull;

import io.concord.cache.internal.DirectCache;
import io.concord.cache.internal.DirectMisses;
import io.concord.cache.internal.LeaseWait;
import io.concord.cache.internal.LocalEntries;
import io.concord.cache.internal.LocalHits;
import io.concord.jcache.api.DerivedValue;
import io.concord.jcache.api.LocalState;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The engine of one cache, and the state that its reads and writes share. Thread-safe. */
final class OpenCache {
    private static final int STRIPES = 64;

    final Options options;
    final DirectCache framework;
    final LocalEntries entries;
    final Removals removals;
    final EntryExpiry expiry;
    final DirectMisses misses = new DirectMisses();
    final boolean putAfterMissIsLoad;

    /** Until the first put, a read needs no {@linkplain #monitorOf monitor}. */
    volatile boolean hasPuts;

    private final LocalState state;
    private final Object[] stripes = Stream.generate(Object::new).limit(STRIPES).toArray();

    OpenCache(DirectCache.Source source, Options options) {
        var weigher = options.weigher();
        this.options = options;
        this.framework = source.openDirect(options.name(), options.settings(), weigher == null ? null : weigher::weigh);
        var engine = framework.engine();
        this.entries = requireNonNull(((LocalEntries.Source) engine).localEntries());
        this.state = engine.localState().orElseThrow();
        this.putAfterMissIsLoad = ((LocalHits.Source) engine).putAfterMissIsLoad();
        this.removals = new Removals(options, entries);
        this.expiry = new EntryExpiry(options, entries);
    }

    /** A put holds this monitor between dropping the old value and storing the new one, so that a read does not miss both. */
    Object monitorOf(Object key) {
        return stripes[key.hashCode() & (STRIPES - 1)];
    }

    boolean isInTransaction() {
        return framework.context().transaction() != null;
    }

    /** Lets an idle instance catch up. Waits no longer than a read does. */
    void awaitLease() {
        if (!state.isCurrent()) {
            ((LeaseWait) framework.engine())
                    .whenReadyOrLate()
                    .toCompletableFuture()
                    .join();
        }
    }

    /** Returns the valid value. That counts as a use only if the memory alone cannot tell. */
    @Nullable Object peek(Object key) {
        // This also tells a load around the call that it uses this cache.
        var results = framework.results();
        awaitLease();
        if (!state.isCurrent() || state.version() == -1 || framework.followsDatabase() || isInTransaction()) {
            return results.get(key);
        }
        synchronized (monitorOf(key)) {
            return entries.peek(key);
        }
    }

    /** Stores a loaded value unless its key has changed since the stamp. That sends no message. */
    void fill(Object key, Object stored, long stamp) {
        var offer = removals.offer(key, DerivedValue.plain(stored), false);
        try {
            framework.results().fill(key, stored, stamp);
        } finally {
            offer.run();
        }
    }

    void countLoad(boolean hasValue, long sinceNanos) {
        if (!options.recordsStats()) {
            return;
        }
        long nanos = System.nanoTime() - sinceNanos;
        if (hasValue) {
            options.stats().recordLoadSuccess(nanos);
        } else {
            options.stats().recordLoadFailure(nanos);
        }
    }
}
