package io.concord.cache.internal;

import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The last misses of each thread in one cache. If the thread then puts one of these keys, the value may be a load. */
public final class DirectMisses {
    private static final int MISSES_MAX = 1024;
    private static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The longest load that is recognized. */
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A pooled thread refers to its keys only weakly, so that it keeps no class of a stopped application. */
    // Justification: each cache has its own misses, and lives as long as the application.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable WeakReference<OfThread>> ofThread = new ThreadLocal<>();

    private final Map<Thread, OfThread> owners = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * The misses of one key. A later read does not renew the stamp, because Shiro reads the key again between its load and its put.
     *
     * @param stamp the stamp of the first miss
     * @param nanos the {@link System#nanoTime} of the last miss
     * @param isLastRead whether the thread's last read of the key was a miss
     */
    public record Miss(long stamp, long nanos, boolean isLastRead) {
        /** After a minute, the put more likely belongs to another request. */
        public boolean isRecent() {
            return System.nanoTime() - nanos < RECENT_NANOS;
        }

        /** Returns whether {@code put-after-miss=load} applies to a put that comes now. */
        public boolean precedesLoad() {
            return isLastRead && isRecent();
        }

        private boolean isKeptAt(long nowNanos) {
            return nowNanos - nanos < KEPT_NANOS;
        }

        private Miss then(Miss later) {
            return isKeptAt(later.nanos) ? new Miss(Math.min(stamp, later.stamp), later.nanos, true) : later;
        }

        private Miss inDoubt() {
            return new Miss(stamp, nanos, false);
        }
    }

    private static final class OfThread {
        final Map<Object, Miss> byKey = new LinkedHashMap<>();

        /** The oldest recent miss that had no room. It stands in for as many puts as there are such misses. */
        @Nullable Miss firstDropped;

        long dropped;

        void makeRoom() {
            while (byKey.size() >= MISSES_MAX) {
                var oldest = byKey.values().iterator();
                var miss = oldest.next();
                oldest.remove();
                if (firstDropped == null || dropped == 0 || !firstDropped.isRecent()) {
                    firstDropped = miss.inDoubt();
                    dropped = 0;
                }
                dropped++;
            }
        }

        @Nullable Miss take(Object key) {
            var miss = byKey.remove(key);
            if (miss == null && dropped > 0) {
                dropped--;
                miss = firstDropped;
            }
            return miss != null && miss.isKeptAt(System.nanoTime()) ? miss : null;
        }
    }

    public void missed(Object key, long stamp) {
        withRoom().merge(key, new Miss(stamp, System.nanoTime(), true), Miss::then);
    }

    /** Remembers all keys of one read. They may exceed the limit until the next miss. */
    public void missedAll(Collection<?> keys, long stamp) {
        var misses = withRoom();
        var miss = new Miss(stamp, System.nanoTime(), true);
        keys.forEach(key -> misses.merge(key, miss, Miss::then));
    }

    /** Notes a hit. Only {@link Miss#precedesLoad} needs it. */
    public void hit(Object key) {
        var misses = current();
        if (misses != null && !misses.byKey.isEmpty()) {
            misses.byKey.computeIfPresent(key, (same, miss) -> miss.inDoubt());
        }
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
            misses.byKey.remove(key);
        }
    }

    /** Call this when the thread clears the cache. */
    public void forget() {
        var misses = current();
        if (misses != null) {
            misses.byKey.clear();
            misses.dropped = 0;
        }
    }

    private @Nullable OfThread current() {
        var reference = ofThread.get();
        return reference == null ? null : reference.get();
    }

    private Map<Object, Miss> withRoom() {
        var misses = current();
        if (misses == null) {
            misses = new OfThread();
            owners.put(Thread.currentThread(), misses);
            ofThread.set(new WeakReference<>(misses));
        }
        misses.makeRoom();
        return misses.byKey;
    }
}
