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

    /** A pooled thread refers to its keys only weakly, so that it keeps no class of a stopped application. */
    // Justification: each cache has its own misses, and lives as long as the application.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable WeakReference<Map<Object, Miss>>> ofThread = new ThreadLocal<>();

    private final Map<Thread, Map<Object, Miss>> owners = Collections.synchronizedMap(new WeakHashMap<>());

    /**
     * @param stamp of the first miss. Shiro reads the key again between its load and its put, so a later read proves nothing
     * @param nanos the {@link System#nanoTime} of the last miss
     * @param isLastRead whether the thread has had no hit of the key since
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

        private Miss then(Miss later) {
            return new Miss(Math.min(stamp, later.stamp), later.nanos, true);
        }
    }

    public void missed(Object key, long stamp) {
        withRoom().merge(key, new Miss(stamp, System.nanoTime(), true), Miss::then);
    }

    /** Remembers all keys of one read, however many they are. */
    public void missedAll(Collection<?> keys, long stamp) {
        var misses = withRoom();
        var miss = new Miss(stamp, System.nanoTime(), true);
        keys.forEach(key -> misses.merge(key, miss, Miss::then));
    }

    /** Notes a hit. Only {@link Miss#precedesLoad} needs it. */
    public void hit(Object key) {
        var misses = current();
        if (misses != null && !misses.isEmpty()) {
            misses.computeIfPresent(key, (same, miss) -> new Miss(miss.stamp, miss.nanos, false));
        }
    }

    /** Returns this thread's miss of the key, and forgets it. Call this for each change of the key. */
    public @Nullable Miss take(Object key) {
        var misses = current();
        return misses == null || misses.isEmpty() ? null : misses.remove(key);
    }

    public boolean has(Object key) {
        var misses = current();
        return misses != null && misses.containsKey(key);
    }

    /** Forgets all misses of this thread. */
    public void forget() {
        var misses = current();
        if (misses != null) {
            misses.clear();
        }
    }

    private @Nullable Map<Object, Miss> current() {
        var reference = ofThread.get();
        return reference == null ? null : reference.get();
    }

    private Map<Object, Miss> withRoom() {
        var misses = current();
        if (misses == null) {
            misses = new LinkedHashMap<>();
            owners.put(Thread.currentThread(), misses);
            ofThread.set(new WeakReference<>(misses));
        }
        while (misses.size() >= MISSES_MAX) {
            var oldest = misses.keySet().iterator();
            oldest.next();
            oldest.remove();
        }
        return misses;
    }
}
