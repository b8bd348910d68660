package io.concord.spring.integration;

import io.concord.client.Concord;
import io.concord.client.Locks;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.springframework.integration.support.locks.DistributedLock;
import org.springframework.integration.support.locks.ExpirableLockRegistry;
import org.springframework.integration.support.locks.RenewableLockRegistry;

/**
 * Locks that one thread of all instances can hold at a time. Concord keeps a lock until it is unlocked, or for 30 seconds after
 * its instance has failed. So no scheduler has to renew it. Only locks with their own time to live expire.
 *
 * <p>If a thread has lost a lock, its next {@code tryLock} returns false. Its next {@code lock} and its last {@code unlock} throw a
 * {@link java.util.ConcurrentModificationException}. If the cluster does not
 * answer, the methods throw a {@link io.concord.client.ConcordException}.
 */
public final class ConcordLockRegistry extends ContextBean
        implements ExpirableLockRegistry<DistributedLock>, RenewableLockRegistry<DistributedLock> {
    private static final int UNUSED_MAX = 10_000;

    /** Keys that are part of the name of their lock. Others are hashed, and must stay so: running instances share their locks. */
    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:@-]{0,63}");

    private final Locks locks;
    private final String prefix;
    private final Map<String, ConcordLock> known = new ConcurrentHashMap<>();
    private volatile int sweepSize = UNUSED_MAX;

    /**
     * @param concord stays open; the application closes it
     * @param prefix of the names of all locks, such as {@code orders.}, of up to 96 bytes. Instances with
     *     the same prefix share the locks
     */
    public ConcordLockRegistry(Concord concord, String prefix) {
        this.locks = concord.locks();
        this.prefix = prefix;
    }

    /** Returns the lock of a key. Keys with the same text have the same lock. */
    @Override
    public DistributedLock obtain(Object lockKey) {
        if (known.size() >= sweepSize) {
            expireUnusedOlderThan(0);
            sweepSize = known.size() + UNUSED_MAX;
        }
        return lock(lockKey);
    }

    private ConcordLock lock(Object key) {
        return known.computeIfAbsent(lockName(key.toString()), name -> new ConcordLock(locks, name, known));
    }

    private String lockName(String key) {
        return prefix
                + (PLAIN.matcher(key).matches() ? key : UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)));
    }

    /**
     * Forgets locks that no thread of this instance has used for this number of milliseconds. The registry also does so itself
     * when it has many locks.
     */
    @Override
    public void expireUnusedOlderThan(long age) {
        known.keySet()
                .forEach(name -> known.computeIfPresent(name, (same, lock) -> lock.isUnusedFor(age) ? null : lock));
    }

    /** Starts the time to live of a lock again, if it has one. */
    @Override
    public void renewLock(Object lockKey) {
        lock(lockKey).renew(null);
    }

    /** Changes the time to live of a lock, if it has one. */
    @Override
    public void renewLock(Object lockKey, Duration ttl) {
        lock(lockKey).renew(ttl);
    }
}
