package io.concord.jcache.local;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A reentrant lock for each key that is in use. The application's code runs under these locks, so different keys share none. */
final class KeyLocks {
    private final Map<Object, Counted> locks = new ConcurrentHashMap<>();
    private final Duration nestedWait;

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

    KeyLocks(Duration nestedWait) {
        this.nestedWait = nestedWait;
    }

    <R> R holding(Object key, Supplier<R> work) {
        var hashed = new Hashed(key, key.hashCode());
        var own = locks.compute(hashed, (same, known) -> {
            var counted = known == null ? new Counted() : known;
            counted.users++;
            return counted;
        });
        boolean isHeld = own.lock.tryLock() || await(own.lock);
        try {
            return work.get();
        } finally {
            if (isHeld) {
                own.lock.unlock();
            }
            locks.computeIfPresent(hashed, (same, counted) -> --counted.users == 0 ? null : counted);
        }
    }

    /** Two writers or processors can each change the key of the other. So a thread that has a lock goes on without a second one after a while. */
    private boolean await(ReentrantLock lock) {
        if (locks.values().stream().noneMatch(other -> other.lock.isHeldByCurrentThread())) {
            lock.lock();
            return true;
        }
        try {
            return lock.tryLock(nestedWait.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
