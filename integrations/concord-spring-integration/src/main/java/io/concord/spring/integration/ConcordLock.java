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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.springframework.integration.support.locks.DistributedLock;

/**
 * A lock of the cluster, behind a local lock, so that only one thread of this JVM requests it at a time. The local lock counts; only
 * the {@link HeldLock} says whether the lock is held.
 *
 * <p>An application can keep an object that the registry has forgotten, so a name can have several. The first one in use becomes the
 * registry's object, and serves the calls of all others until its use has ended.
 */
final class ConcordLock implements DistributedLock {
    private static final String LOCK_LOST = "lock-lost";
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    private final Locks locks;
    private final String name;
    private final Map<String, ConcordLock> known;

    /** The waiting threads, and the calls of {@code unlock} that are due. Rises only within a {@code compute} of the map. */
    private final AtomicInteger uses = new AtomicInteger();

    private final ReentrantLock local = new ReentrantLock();

    /** The calls of {@code unlock} that a thread owes for a lock that it has lost. */
    // Justification: the count belongs to this lock, and is removed at zero.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<Owed> lostHolds = new ThreadLocal<>();

    private volatile long usedNanos = System.nanoTime();

    // Only the thread that holds the local lock uses these.
    private @Nullable HeldLock held;
    private @Nullable Duration ttl;

    /** @param lock is released with the last call, because the thread has stopped its work only then */
    private record Owed(int unlocks, HeldLock lock) {}

    /** Acquires the object that serves the name. */
    private interface Attempt<E extends Exception> {
        boolean on(ConcordLock lock) throws E;
    }

    /** Waits for an answer of the cluster. */
    private interface Wait<E extends Exception> {
        Optional<HeldLock> until(CompletableFuture<Optional<HeldLock>> answer) throws E;
    }

    /** @param known the registry's locks by their names */
    ConcordLock(Locks locks, String name, Map<String, ConcordLock> known) {
        this.known = known;
        this.locks = locks;
        this.name = name;
    }

    boolean isUnusedFor(long millis) {
        return uses.get() == 0 && System.nanoTime() - usedNanos >= TimeUnit.MILLISECONDS.toNanos(millis);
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
        if (!use(lock -> {
            lock.local.lock();
            return lock.acquire(FOREVER, timeToLive, Failures::join);
        })) {
            throw lost("while the thread held it");
        }
    }

    @Override
    public void lockInterruptibly() throws InterruptedException {
        if (!use(lock -> {
            lock.local.lockInterruptibly();
            return lock.acquire(FOREVER, null, ConcordLock::interruptibly);
        })) {
            throw lost("while the thread held it");
        }
    }

    @Override
    public boolean tryLock() {
        return use(lock -> lock.local.tryLock() && lock.acquire(Duration.ZERO, null, Failures::join));
    }

    @Override
    public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
        return tryLock(Duration.ofNanos(unit.toNanos(time)), null);
    }

    @Override
    public boolean tryLock(Duration waitTime, @Nullable Duration timeToLive) throws InterruptedException {
        long began = System.nanoTime();
        long nanos = Math.max(0, TimeUnit.NANOSECONDS.convert(waitTime));
        return use(lock -> lock.local.tryLock(nanos, TimeUnit.NANOSECONDS)
                && lock.acquire(
                        Duration.ofNanos(nanos - (System.nanoTime() - began)), timeToLive, ConcordLock::interruptibly));
    }

    /** Keeps the lock in the registry during the attempt, and after a success until its {@code unlock}. */
    private <E extends Exception> boolean use(Attempt<E> attempt) throws E {
        var lock = known.compute(name, (same, present) -> {
            var serving = present == null || present.uses.get() == 0 ? this : present;
            serving.uses.incrementAndGet();
            return serving;
        });
        boolean isAcquired = false;
        try {
            isAcquired = attempt.on(lock);
            return isAcquired;
        } finally {
            if (!isAcquired) {
                lock.uses.decrementAndGet();
            }
        }
    }

    /**
     * Acquires the lock in the cluster. The thread has just locked the local lock, and unlocks it again if this fails.
     *
     * @return false if the lock was not free in time, or if the thread has held it and has lost it
     */
    private <E extends Exception> boolean acquire(Duration time, @Nullable Duration timeToLive, Wait<E> wait) throws E {
        boolean isAcquired = false;
        var before = held;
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
                if (isLost && before != null) {
                    dropLocal(before);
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
    private void dropLocal(HeldLock lost) {
        while (local.isHeldByCurrentThread()) {
            var owed = lostHolds.get();
            lostHolds.set(new Owed(owed == null ? 1 : owed.unlocks() + 1, lost));
            local.unlock();
        }
    }

    @Override
    public void unlock() {
        known.getOrDefault(name, this).unlockOwn();
    }

    private void unlockOwn() {
        var owed = lostHolds.get();
        if (owed != null && !local.isHeldByCurrentThread()) {
            unlockLost(owed);
            return;
        }
        requireOwner();
        boolean isKept = local.getHoldCount() > 1 || release();
        usedNanos = System.nanoTime();
        local.unlock();
        uses.decrementAndGet();
        if (!isKept) {
            throw lost("before it was unlocked");
        }
    }

    private void unlockLost(Owed owed) {
        uses.decrementAndGet();
        if (owed.unlocks() > 1) {
            lostHolds.set(new Owed(owed.unlocks() - 1, owed.lock()));
        } else {
            lostHolds.remove();
            owed.lock().closeAsync();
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
