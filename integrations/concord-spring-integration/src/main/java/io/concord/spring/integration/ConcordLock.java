package io.concord.spring.integration;

import io.concord.client.HeldLock;
import io.concord.client.Locks;
import io.concord.client.RefusedException;
import io.concord.client.Ttl;
import io.concord.spi.Failures;
import io.concord.spi.Futures;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ConcurrentModificationException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.DistributedLock;

/**
 * A lock of the cluster, behind a local lock, so that only one thread of this JVM requests it at a time. The local lock counts; only
 * the {@link HeldLock} says whether the lock is held.
 */
final class ConcordLock implements DistributedLock {
    private static final String LOCK_LOST = "lock-lost";
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    private final Locks locks;
    private final String name;
    private final ReentrantLock local = new ReentrantLock();

    /** The calls of {@code unlock} that a thread owes for a lock that it has lost. */
    // Justification: the count belongs to this lock, and is removed at zero.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<Integer> lostHolds = new ThreadLocal<>();

    private volatile long usedNanos = System.nanoTime();

    // Only the thread that holds the local lock uses these.
    private @Nullable HeldLock held;
    private @Nullable Duration ttl;

    /** Waits for an answer of the cluster. */
    private interface Wait<E extends Exception> {
        Optional<HeldLock> until(CompletableFuture<Optional<HeldLock>> answer) throws E;
    }

    ConcordLock(Locks locks, String name) {
        this.locks = locks;
        this.name = name;
    }

    boolean isUnusedFor(long millis) {
        return !local.isLocked() && System.nanoTime() - usedNanos >= TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Override
    public void lock() {
        lockUninterruptibly(null);
    }

    @Override
    public void lock(Duration timeToLive) {
        lockUninterruptibly(timeToLive);
    }

    // Justification: the caller unlocks.
    @SuppressWarnings("LockNotBeforeTry")
    private void lockUninterruptibly(@Nullable Duration timeToLive) {
        local.lock();
        if (!acquire(FOREVER, timeToLive, Failures::join)) {
            throw lost("while the thread held it");
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        local.lockInterruptibly();
        if (!acquire(FOREVER, null, ConcordLock::interruptibly)) {
            throw lost("while the thread held it");
        }
    }

    @Override
    public boolean tryLock() {
        return local.tryLock() && acquire(Duration.ZERO, null, Failures::join);
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return tryLock(Duration.ofNanos(unit.toNanos(time)), null);
    }

    @Override
    public boolean tryLock(Duration waitTime, @Nullable Duration timeToLive) throws InterruptedException {
        long began = System.nanoTime();
        long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(waitTime));
        return local.tryLock(nanos, TimeUnit.NANOSECONDS)
                && acquire(
                        Duration.ofNanos(nanos - (System.nanoTime() - began)), timeToLive, ConcordLock::interruptibly);
    }

    /**
     * Acquires the lock in the cluster. The thread has just locked the local lock, and unlocks it again if this fails.
     *
     * @return false if the lock was not free in time, or if the thread has held it and has lost it
     */
    private <E extends Exception> boolean acquire(Duration time, @Nullable Duration timeToLive, Wait<E> wait) throws E {
        boolean isAcquired = false;
        try {
            if (local.getHoldCount() > 1) {
                isAcquired = isStillHeld(timeToLive);
            } else {
                held = wait.until((timeToLive == null ? locks : locks.with(Ttl.of(timeToLive)))
                                .tryAcquireAsync(name, time))
                        .orElse(null);
                ttl = timeToLive;
                isAcquired = held != null;
            }
            return isAcquired;
        } finally {
            if (!isAcquired) {
                boolean isLost = held == null;
                local.unlock();
                if (isLost) {
                    dropLocal();
                }
            }
        }
    }

    /** Starts a time to live again, as Spring's own locks do when a thread locks them again. */
    private boolean isStillHeld(@Nullable Duration timeToLive) {
        boolean isHeld = timeToLive == null ? held != null && held.isHeld() : extend(timeToLive);
        if (!isHeld) {
            held = null;
        }
        return isHeld;
    }

    /** Lets other threads have a lost lock. The caller may never unlock it, as Spring's leader election does not. */
    private void dropLocal() {
        while (local.isHeldByCurrentThread()) {
            lostHolds.set(Objects.requireNonNullElse(lostHolds.get(), 0) + 1);
            local.unlock();
        }
    }

    @Override
    public void unlock() {
        var owed = lostHolds.get();
        if (owed != null && !local.isHeldByCurrentThread()) {
            unlockLost(owed);
            return;
        }
        requireOwner();
        boolean isKept = local.getHoldCount() > 1 || release();
        usedNanos = System.nanoTime();
        local.unlock();
        if (!isKept) {
            throw lost("before it was unlocked");
        }
    }

    private void unlockLost(int owed) {
        if (owed > 1) {
            lostHolds.set(owed - 1);
        } else {
            lostHolds.remove();
            throw lost("before it was unlocked");
        }
    }

    private void requireOwner() {
        if (!local.isHeldByCurrentThread()) {
            throw new IllegalMonitorStateException("the thread does not own the lock '" + name + "'");
        }
    }

    /** Releases the lock in the cluster. Returns whether the thread has held it until now. */
    private boolean release() {
        var last = Objects.requireNonNull(held);
        held = null;
        boolean isHeld = last.isHeld();
        try {
            return last.closeAsync().join();
        } catch (CompletionException e) {
            // The client goes on trying to release the lock.
            return isHeld;
        }
    }

    /**
     * Starts the time to live again, if the lock has one.
     *
     * @param timeToLive from now; null for the same as before
     * @throws RefusedException if the lock was lost
     */
    void renew(@Nullable Duration timeToLive) {
        requireOwner();
        if (!extend(timeToLive)) {
            throw new RefusedException(
                    LOCK_LOST, "the lock '" + name + "' was lost; stop the work that it protects, and unlock it");
        }
    }

    /** Returns false if the lock was lost. */
    private boolean extend(@Nullable Duration timeToLive) {
        var current = Objects.requireNonNull(held);
        if (ttl == null) {
            return current.isHeld();
        }
        var next = timeToLive == null ? ttl : timeToLive;
        try {
            Failures.join(current.extendAsync(next));
            ttl = next;
            return true;
        } catch (RefusedException e) {
            if (e.code().equals(LOCK_LOST)) {
                return false;
            }
            throw e;
        }
    }

    private ConcurrentModificationException lost(String when) {
        return new ConcurrentModificationException(
                "the lock '" + name + "' was lost " + when + "; another instance may have changed what it protects");
    }

    private static <T> T interruptibly(CompletableFuture<T> answer) throws InterruptedException {
        Futures.awaitOrCancel(answer);
        return Failures.join(answer);
    }

    @Override
    public Condition newCondition() {
        throw new UnsupportedOperationException(
                "a lock of the cluster does not support conditions; watch an entry instead");
    }

    @Override
    public String toString() {
        return "ConcordLock[" + name + "]";
    }
}
