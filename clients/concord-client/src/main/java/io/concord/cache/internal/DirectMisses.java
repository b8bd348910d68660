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

    /** @param nanos the {@link System#nanoTime} of the miss */
    public record Miss(long stamp, long nanos) {
        /** After a minute, the put more likely belongs to another request. */
        public boolean isRecent() {
            return System.nanoTime() - nanos < RECENT_NANOS;
        }
    }

    public void missed(Object key, long stamp) {
        withRoom().put(key, new Miss(stamp, System.nanoTime()));
    }

    /** Remembers all keys of one read, however many they are. */
    public void missedAll(Collection<?> keys, long stamp) {
        var misses = withRoom();
        var miss = new Miss(stamp, System.nanoTime());
        keys.forEach(key -> misses.put(key, miss));
    }

    /** Returns this thread's miss of the key, and forgets it. Also call this after a hit, or after the thread's own change. */
    public @Nullable Miss take(Object key) {
        var misses = current();
        return misses == null || misses.isEmpty() ? null : misses.remove(key);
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
        for (var oldest = misses.keySet().iterator(); misses.size() >= MISSES_MAX; oldest.remove()) {
            oldest.next();
        }
        return misses;
    }
}
