package io.concord.cache.internal;

import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.UnsupportedKeyException;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import org.jspecify.annotations.Nullable;

/** The last misses of each thread in one cache. If the thread then puts one of these keys, the value may be a load. */
public final class DirectMisses {
    private static final int MISSES_MAX = 1024;
    private static final int BUCKETS = 512;
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The longest load that is recognized. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A pooled thread refers to its keys only weakly, so that it keeps no class of a stopped application. */
    // Justification: each cache has its own misses, and lives as long as the application.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable WeakReference<OfThread>> ofThread = new ThreadLocal<>();

    private final Map<Thread, OfThread> owners = Collections.synchronizedMap(new WeakHashMap<>());

    /** Counts the misses of all threads that no put has followed, by their hash codes. A count that is too high only costs time. */
    private final AtomicIntegerArray open = new AtomicIntegerArray(BUCKETS);

    private volatile boolean hasOvertaken;
    private volatile boolean hasDropped;

    /**
     * The misses of one key. A later read does not renew the stamp, because Shiro reads the key again between its load and its put.
     *
     * @param stamp the stamp of the first miss
     * @param lastStamp the stamp of the last miss; {@link Long#MAX_VALUE} if the thread has seen the state of the key since
     * @param nanos the {@link System#nanoTime} of the last miss
     * @param isLastRead whether the thread's last read of the key was a miss
     */
    public record Miss(long stamp, long lastStamp, long nanos, boolean isLastRead) {
        /** After a minute, the put more likely belongs to another request. */
        public boolean isRecent() {
            return System.nanoTime() - nanos < RECENT_NANOS;
        }

        /** Returns whether {@code put-after-miss=load} applies to a put that comes now. */
        public boolean precedesLoad() {
            return isLastRead && isRecent();
        }

        /**
         * A pooled thread keeps the misses of earlier requests. So a later read of the key lets its put overwrite the puts of this instance.
         * After a removal the first miss still counts, because Shiro reads the key again between its load and its put.
         */
        public long stampOfPut(Object key, CachedResults results, LocalEntries entries) {
            // The stamp comes first, so that the engine sees each removal that the test does not.
            long renewed = Math.min(lastStamp, results.stamp());
            try {
                return renewed <= stamp || !results.isLocal() || entries.isRemovedSince(key, stamp) ? stamp : renewed;
            } catch (UnsupportedKeyException reportedByPut) {
                return stamp;
            }
        }

        private boolean isKeptAt(long nowNanos) {
            return nowNanos - nanos < KEPT_NANOS;
        }

        private Miss then(Miss later) {
            return isKeptAt(later.nanos)
                    ? new Miss(Math.min(stamp, later.stamp), later.lastStamp, later.nanos, later.isLastRead)
                    : later;
        }

        private Miss seen(boolean isPresent) {
            return new Miss(stamp, Long.MAX_VALUE, nanos, isLastRead && !isPresent);
        }
    }

    private final class OfThread {
        final Map<Object, Miss> byKey = new LinkedHashMap<>();

        /** The oldest recent miss that had no room. It stands in for as many puts as there are such misses. */
        @Nullable Miss firstDropped;

        long dropped;

        /** The last key that the thread has seen since its last miss, if there are dropped misses. */
        @Nullable Object lastSeen;

        void add(Object key, Miss miss) {
            int before = byKey.size();
            byKey.merge(key, miss, Miss::then);
            if (byKey.size() > before) {
                open.incrementAndGet(bucket(key));
            }
            lastSeen = null;
        }

        @Nullable Miss remove(Object key) {
            var miss = byKey.remove(key);
            if (miss != null) {
                open.decrementAndGet(bucket(key));
            }
            return miss;
        }

        void makeRoom() {
            while (byKey.size() >= MISSES_MAX) {
                var oldest = byKey.values().iterator();
                var miss = oldest.next();
                oldest.remove();
                if (firstDropped == null || dropped == 0 || !firstDropped.isRecent()) {
                    firstDropped = new Miss(miss.stamp, miss.stamp, miss.nanos, false);
                    dropped = 0;
                    hasDropped = true;
                }
                dropped++;
            }
        }

        @Nullable Miss take(Object key) {
            var miss = remove(key);
            if (miss == null && dropped > 0) {
                dropped--;
                miss = firstDropped != null && key.equals(lastSeen) ? firstDropped.seen(true) : firstDropped;
            }
            return miss != null && miss.isKeptAt(System.nanoTime()) ? miss : null;
        }
    }

    public void missed(Object key, long stamp) {
        withRoom().add(key, new Miss(stamp, stamp, System.nanoTime(), true));
    }

    /** Notes a miss after which a put can also be a change, even with {@code put-after-miss=load}. */
    public void missedInDoubt(Object key, long stamp) {
        withRoom().add(key, new Miss(stamp, stamp, System.nanoTime(), false));
    }

    /** Remembers all keys of one read. They may exceed the limit until the next miss. */
    public void missedAll(Collection<?> keys, long stamp) {
        var misses = withRoom();
        var miss = new Miss(stamp, stamp, System.nanoTime(), true);
        keys.forEach(key -> misses.add(key, miss));
    }

    /** Notes a hit. {@link Miss#precedesLoad} needs all hits, and {@link Miss#lastStamp} those that {@link #mayBeOvertaken}. */
    public void hit(Object key) {
        seen(key, true);
    }

    /** Notes a read that begins no load. */
    public void seen(Object key, boolean isPresent) {
        var misses = current();
        if (misses == null) {
            return;
        }
        if (!misses.byKey.isEmpty()) {
            misses.byKey.computeIfPresent(key, (same, miss) -> miss.seen(isPresent));
        }
        if (misses.dropped > 0) {
            misses.lastSeen = key;
        }
    }

    /** Notes that a value is about to be stored, so it overtakes the remaining misses of its key. */
    public void overtake(Object key) {
        if (!hasOvertaken && mayBeOpen(key)) {
            hasOvertaken = true;
        }
    }

    /** Returns false if no thread has a miss of the key that a put has overtaken. It is cheaper than {@link #hit}. */
    public boolean mayBeOvertaken(Object key) {
        return hasOvertaken && mayBeOpen(key);
    }

    private boolean mayBeOpen(Object key) {
        return hasDropped || open.get(bucket(key)) != 0;
    }

    private static int bucket(Object key) {
        return key.hashCode() & (BUCKETS - 1);
    }

    /** Returns the miss that this thread's put follows, and forgets it. */
    public @Nullable Miss take(Object key) {
        var misses = current();
        return misses == null ? null : misses.take(key);
    }

    public @Nullable Miss find(Object key) {
        var misses = current();
        return misses == null ? null : misses.byKey.get(key);
    }

    /** Call this when the thread changes the key in another way than by a put. */
    public void forget(Object key) {
        var misses = current();
        if (misses != null) {
            misses.remove(key);
        }
    }

    /** Call this when the thread clears the cache. */
    public void forget() {
        var misses = current();
        if (misses != null) {
            misses.byKey.keySet().forEach(key -> open.decrementAndGet(bucket(key)));
            misses.byKey.clear();
            misses.dropped = 0;
        }
    }

    private @Nullable OfThread current() {
        var reference = ofThread.get();
        return reference == null ? null : reference.get();
    }

    private OfThread withRoom() {
        var misses = current();
        if (misses == null) {
            misses = new OfThread();
            owners.put(Thread.currentThread(), misses);
            ofThread.set(new WeakReference<>(misses));
        }
        misses.makeRoom();
        return misses;
    }
}
