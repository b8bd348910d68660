package io.concord.client;

import io.concord.client.internal.call.Waiting;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;

/**
 * Locks that one caller at a time can hold, in all processes that use the cluster. Callers get a lock in the order in which they
 * asked for it. A name is any text of 1 to 160 bytes without control characters.
 *
 * <p>A lock outlives changes of the cluster's leader. If the client fails, the lock ends after 30 seconds; {@link #with} sets
 * another time.
 */
public interface Locks {
    /**
     * Waits for a lock.
     *
     * @throws RefusedException with the code {@code lock-held} if another caller holds the lock all the time; the message names it
     * @throws UnavailableException if the thread is interrupted; the client then withdraws the request
     */
    default HeldLock acquire(String name, Duration wait) {
        return Waiting.forLock(acquireAsync(name, wait));
    }

    /**
     * Like {@link #acquire}. The request is withdrawn if the caller cancels or completes the future, as {@code orTimeout} does, or
     * does that to all stages that it has made from the future. A {@code get} that times out changes nothing, and neither does
     * the end of an outer future in {@code thenCompose}.
     */
    CompletableFuture<HeldLock> acquireAsync(String name, Duration wait);

    /** Returns a lock if it is free; otherwise empty. */
    default Optional<HeldLock> tryAcquire(String name) {
        return tryAcquire(name, Duration.ZERO);
    }

    /** Waits for a lock like {@link #acquire}. Returns empty if another caller holds it all the time. */
    default Optional<HeldLock> tryAcquire(String name, Duration wait) {
        return Waiting.unlessHeld(() -> acquire(name, wait));
    }

    /** Like {@link #tryAcquire(String, Duration)}. {@code cancel} withdraws the request. */
    default CompletableFuture<Optional<HeldLock>> tryAcquireAsync(String name, Duration wait) {
        return Waiting.unlessHeld(acquireAsync(name, wait));
    }

    /** Returns the same locks for callers that share them: they can hold a lock together, but not with others. */
    Locks shared();

    /**
     * Returns the same locks with another time to live.
     *
     * @param ttl a duration for a lock that ends by itself unless it is {@link HeldLock#extend}ed, or a lease of this client, with
     *     which the lock ends. A caller that waits longer than a minute for a lock with a duration loses its place in the queue
     */
    Locks with(Ttl ttl);

    /**
     * Returns a lock as {@code java.util.concurrent} has it, not locked yet. The thread that holds it can lock it again, also
     * through another object of the same client. It is fair, also for {@code tryLock}, and has no conditions.
     *
     * <p>If the thread has lost the lock, its next attempt to lock it fails: {@code tryLock} returns false, and {@code lock} throws a
     * {@link RefusedException} with the code {@code lock-lost}. A later attempt acquires the lock anew. The last {@code unlock} of the lost
     * lock throws that exception, too.
     */
    Lock reentrantLock(String name);

    /**
     * Returns a lock like {@link #reentrantLock} that several threads and processes can hold for reading, or one for writing.
     *
     * <p>A thread that writes can lock it for reading, too, and then unlock it for writing. Other readers then get in, unless a
     * writer is waiting. A thread that only reads cannot lock it for writing: {@code tryLock} returns false, and {@code lock} throws an
     * {@link IllegalMonitorStateException} instead of waiting for ever.
     */
    ReadWriteLock readWriteLock(String name);
}
