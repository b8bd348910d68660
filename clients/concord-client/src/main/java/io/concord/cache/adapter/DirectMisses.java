package io.concord.cache.adapter;

import io.concord.cache.objects.HeapSize;
import java.lang.ref.WeakReference;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The misses of each thread in one cache that no put has followed. If the thread then puts one of these keys, the value may be a load.
 * All threads together keep about a megabyte of misses. Beyond that, {@link DroppedMisses} stands in for the older ones. Thread-safe.
 */
public final class DirectMisses {

    private static final long BYTES_MAX = 1 << 20;
    private static final int BYTES_WITHOUT_KEY = 120;
    private static final int BUCKETS = 512;

    /** A pooled thread refers to its keys only weakly, so that it keeps no class of a stopped application. */
    // Justification: each cache has its own misses, and lives as long as the application.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable WeakReference<OfThread>> ofThread = new ThreadLocal<>();

    private final Map<Thread, OfThread> owners = Collections.synchronizedMap(new WeakHashMap<>());

    /** Counts the keys of all threads by their hash codes. A count that is too high only costs time. */
    private final AtomicIntegerArray open = new AtomicIntegerArray(BUCKETS);

    private final AtomicLong bytesSinceCheck = new AtomicLong();
    private final LongSupplier clock;
    private volatile boolean hasDropped;

    /** @param miss null if the thread has changed the key since its last miss, so that no dropped miss counts for it */
    private record Noted(@Nullable Miss miss, int hash, long bytes) {
        Noted with(@Nullable Miss next) {
            return new Noted(next, hash, bytes);
        }
    }

    /** @param clock returns nanoseconds */
    public DirectMisses(LongSupplier clock) {
        this.clock = clock;
    }

    /** Only {@link #makeRoom} uses the misses of another thread. */
    private final class OfThread {
        private final DroppedMisses dropped = new DroppedMisses();
        private Map<Object, Noted> byKey = new LinkedHashMap<>();
        private long bytes;

        /** The last key that the thread has seen since its last miss, if there are dropped misses. */
        private @Nullable Object lastSeen;

        synchronized void add(Object key, Miss miss) {
            var known = byKey.get(key);
            if (known == null) {
                note(key, miss);
            } else {
                byKey.put(
                        key,
                        known.with(known.miss() == null ? miss : known.miss().then(miss)));
            }
            lastSeen = null;
        }

        private void note(Object key, @Nullable Miss miss) {
            var noted =
                    new Noted(miss, key.hashCode(), BYTES_WITHOUT_KEY + HeapSize.of(key, key, BYTES_MAX, type -> {}));
            byKey.put(key, noted);
            bytes += noted.bytes();
            bytesSinceCheck.addAndGet(noted.bytes());
            open.incrementAndGet(bucket(noted.hash()));
        }

        private void release(Noted noted) {
            bytes -= noted.bytes();
            open.decrementAndGet(bucket(noted.hash()));
        }

        synchronized void see(Object key, boolean isPresent) {
            byKey.computeIfPresent(
                    key,
                    (same, noted) -> noted.miss() == null
                            ? noted
                            : noted.with(noted.miss().seen(isPresent)));
            lastSeen = dropped.isEmpty() ? null : key;
        }

        synchronized @Nullable Miss find(Object key) {
            var noted = byKey.get(key);
            var miss = noted != null ? noted.miss() : dropped.find(key.hashCode(), clock.getAsLong());
            if (miss == null || !miss.isKeptAt(clock.getAsLong())) {
                return null;
            }
            return noted == null && key.equals(lastSeen) ? miss.seen(true) : miss;
        }

        synchronized @Nullable Miss take(Object key) {
            var miss = find(key);
            var noted = byKey.remove(key);
            if (noted == null) {
                dropped.take(key.hashCode());
            } else {
                release(noted);
                // The table of a map never shrinks.
                byKey = byKey.isEmpty() ? new LinkedHashMap<>() : byKey;
            }
            return miss;
        }

        /** Keeps a dropped miss from counting for the key again. Returns whether that has taken room. */
        synchronized boolean settle(Object key) {
            boolean mayBeDropped = !dropped.isEmpty() && dropped.find(key.hashCode(), clock.getAsLong()) != null;
            if (mayBeDropped) {
                note(key, null);
            }
            return mayBeDropped;
        }

        synchronized long bytes() {
            return bytes;
        }

        /** Keeps the newest miss in any case, because its load is probably running. */
        synchronized void shrinkTo(long bytesMax) {
            if (bytes <= bytesMax) {
                return;
            }
            var oldest = byKey.values().iterator();
            while (bytes > bytesMax && byKey.size() > 1) {
                var noted = oldest.next();
                oldest.remove();
                if (noted.miss() != null && noted.miss().isKeptAt(clock.getAsLong())) {
                    hasDropped = true;
                    dropped.add(noted.hash(), noted.miss());
                }
                release(noted);
            }
            byKey = new LinkedHashMap<>(byKey);
        }

        synchronized void clear() {
            byKey.values().forEach(this::release);
            byKey = new LinkedHashMap<>();
            dropped.clear();
        }
    }

    /** Notes a miss after which a put can also be a change, even with {@code put-after-miss=load}. */
    void missedInDoubt(Object key, long stamp) {
        withRoom().add(key, new Miss(stamp, stamp, clock.getAsLong(), false));
    }

    public void missed(Collection<?> keys, long stamp) {
        missedBeyondLimit(keys, stamp);
        makeRoom();
    }

    /** Remembers each key of one read exactly, until the next miss of any thread. */
    void missedBeyondLimit(Collection<?> keys, long stamp) {
        var misses = withRoom();
        var miss = new Miss(stamp, stamp, clock.getAsLong(), true);
        keys.forEach(key -> misses.add(key, miss));
    }

    /** Notes a read that begins no load. */
    void seen(Object key, boolean isPresent) {
        var misses = mayBeOpen(key) ? current() : null;
        if (misses != null) {
            misses.see(key, isPresent);
        }
    }

    /** Returns false if no thread has a miss of the key. */
    boolean mayBeOpen(Object key) {
        return hasDropped || open.get(bucket(key.hashCode())) != 0;
    }

    private static int bucket(int hash) {
        return hash & (BUCKETS - 1);
    }

    /** Returns the miss that this thread's put follows, and forgets it. */
    public @Nullable Miss take(Object key) {
        var misses = current();
        if (misses == null) {
            return null;
        }
        var miss = misses.take(key);
        if (misses.settle(key)) {
            makeRoom();
        }
        return miss;
    }

    public @Nullable Miss find(Object key) {
        var misses = current();
        return misses == null ? null : misses.find(key);
    }

    /** Call this when the thread changes the key in another way than by a put. */
    public void forget(Object key) {
        take(key);
    }

    /** Call this when the thread clears the cache. */
    public void forget() {
        var misses = current();
        if (misses != null) {
            misses.clear();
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
        makeRoom();
        return misses;
    }

    /** If the misses exceed their limit, gives each thread that has some an equal share. It also shrinks those of idle threads. */
    private void makeRoom() {
        if (bytesSinceCheck.get() < BYTES_MAX / 2 || bytesSinceCheck.getAndSet(0) < BYTES_MAX / 2) {
            return;
        }
        var all = List.copyOf(owners.values()).stream()
                .filter(misses -> misses.bytes() > 0)
                .toList();
        if (all.stream().mapToLong(OfThread::bytes).sum() > BYTES_MAX) {
            all.forEach(misses -> misses.shrinkTo(BYTES_MAX / all.size()));
        }
    }
}
