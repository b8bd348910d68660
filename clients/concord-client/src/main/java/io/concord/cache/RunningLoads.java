package io.concord.cache;

import io.concord.cache.backend.Backend;
import io.concord.cache.backend.Backend.EntrySlot;
import io.concord.cache.backend.Scope;
import io.concord.cache.codec.keys.ScalarKeys;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The loads of one cache that are under way in this instance. Thread-safe. */
final class RunningLoads {
    /** By {@link EntrySlot#loadKey}. */
    final Map<Object, Load> byKey = new ConcurrentHashMap<>();

    /** Advances when a load begins, is sent and ends. It orders these events and the beginnings of calls. */
    final AtomicLong clock = new AtomicLong();

    private final Backend store;

    /**
     * @param value null if the waiting callers must read the cache again
     * @param currentAt the value is right for all calls that began before this time of the clock
     */
    record Loaded(@Nullable Object value, long currentAt) {
        static final Loaded READ_AGAIN = new Loaded(null, 0);
    }

    /** One run of a loader for one key. */
    final class Load {
        final long missStamp = store.stamp();
        final long stamp;

        /** Precedes all calls if the data can be older than the load. */
        final long beganAt;

        final long beganNanos = store.nanoTime();
        final CompletableFuture<Loaded> result = new CompletableFuture<>();

        /** The thread that runs the loader. A thread only compares it with itself, so it needs no synchronization. */
        @Nullable Thread thread;

        final Thread starter = Thread.currentThread();

        /** Guarded by this. */
        boolean overtaken;

        /** The load sets this field before its result completes. */
        volatile boolean hasKeyChanged;

        /** The next load, for the callers that have waited for this one and could not use it. Guarded by {@link #result}. */
        @Nullable Load successor;

        private final Object key;
        private final OptionalLong oldestData;

        Load(Object key, TransactionalCall origin) {
            this.key = key;
            stamp = origin.aged(missStamp);
            long now = clock.incrementAndGet();
            oldestData = origin.call().oldestData();
            beganAt = oldestData.isPresent() ? -1 : now;
        }

        /** Returns whether all data of this load is newer than a moment, given by the clock and by {@link System#nanoTime}. */
        boolean isAfter(long at, long nanos) {
            return oldestData.isPresent() ? oldestData.getAsLong() - nanos > 0 : beganAt > at;
        }

        /** Call it after the end. The change of a key that has no copy can show only in the comparison with another key. */
        boolean isFor(Object loadKey) {
            return !hasKeyChanged && key.equals(loadKey);
        }

        long ageNanos() {
            return store.nanoTime() - beganNanos;
        }

        /** Lets no further caller join. Returns the result, which the caller must complete. */
        CompletableFuture<Loaded> end() {
            clock.incrementAndGet();
            byKey.remove(key, this);
            return result;
        }
    }

    RunningLoads(Backend store) {
        this.store = store;
    }

    /** Keeps the loads under way from storing their values, and later calls from joining them. */
    void overtake(Scope scope) {
        if (scope instanceof Scope.One one) {
            overtakeKey(one);
            overtakeKey(one.local());
            overtakeKey(ScalarKeys.keyOf(one.name()));
        } else {
            byKey.keySet().forEach(this::overtakeKey);
        }
    }

    private void overtakeKey(@Nullable Object key) {
        var load = key == null ? null : byKey.remove(key);
        if (load != null) {
            synchronized (load) {
                load.overtaken = true;
            }
        }
    }
}
