package org.springframework.integration.support.locks;

import java.time.Duration;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.NullMarked;

/**
 * A lock that can have a time to live. Spring Integration has this interface since version 7, and the released {@code
 * ConcordLockRegistry.obtain} returns it. Without it, Spring cannot inspect the registry on version 6.
 *
 * <p>This jar follows Spring's on the class path, so version 7 uses its own interface.
 */
@NullMarked
public interface DistributedLock extends Lock {
    /** Waits for the lock, which then expires after the time to live. */
    void lock(Duration ttl);

    /** Waits at most {@code waitTime} for the lock, which then expires after the time to live. Returns whether it was acquired. */
    boolean tryLock(Duration waitTime, Duration ttl) throws InterruptedException;
}
