package io.concord.jcache.local;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A reentrant lock for each key that is in use. The application's code runs under these locks, so different keys share none. */
final class KeyLocks {
    private final Map<Object, Counted> locks = new ConcurrentHashMap<>();

    private static final class Counted {
        final ReentrantLock lock = new ReentrantLock();
        int users;
    }

    /** Keeps its hash code, so that the lock is freed even if the application changes the key. */
    private record Hashed(Object key, int hash) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Hashed hashed && key.equals(hashed.key);
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    <R> R holding(Object key, Supplier<R> work) {
        var hashed = new Hashed(key, key.hashCode());
        var own = locks.compute(hashed, (same, known) -> {
            var counted = known == null ? new Counted() : known;
            counted.users++;
            return counted;
        });
        own.lock.lock();
        try {
            return work.get();
        } finally {
            own.lock.unlock();
            locks.computeIfPresent(hashed, (same, counted) -> --counted.users == 0 ? null : counted);
        }
    }
}
