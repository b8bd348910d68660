package io.concord.client.internal.locks;

import io.concord.client.ConcordException;
import io.concord.client.HeldLock;
import io.concord.client.RefusedException;
import io.concord.client.internal.call.Waiting;
import io.concord.core.model.CoordinationName;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.ErrorCode;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/**
 * Locks that belong to threads, as in {@code java.util.concurrent}. Only the first lock and the last unlock go to the cluster.
 *
 * <p>Threads of one process also queue in the cluster, so the order is fair across processes.
 */
final class ThreadLocks {
    private final Map<Owner, Hold> holds = new ConcurrentHashMap<>();
    private final Set<Safeguard> safeguards;

    /** The locks of the cluster. */
    interface Source {
        CompletableFuture<HeldLock> acquire(String name, boolean shared, Duration wait);

        /** Asks for a shared lock that follows an exclusive one without a gap. Fails with {@code lock-held} if a writer is between them. */
        CompletableFuture<HeldLock> share(HeldLock exclusive, boolean mayWait);
    }

    private record Owner(Thread thread, String name) {}

    /** The lock of the cluster that a thread holds, and how often it has locked it. Only that thread uses the counts. */
    private static final class Hold {
        private final Source source;

        /** A lock that the thread has lost before, and has not unlocked. */
        private final @Nullable Hold earlier;

        /** Whether a call has told the thread of the loss. It can then acquire the lock anew. */
        private boolean isDropped;

        private int writes;
        private int reads;

        // Guarded by this.
        private HeldLock lock;
        private @Nullable CompletableFuture<HeldLock> sharing;
        private boolean isReleased;

        Hold(Source source, HeldLock lock, @Nullable Hold earlier) {
            this.earlier = earlier;
            this.source = source;
            this.lock = lock;
        }

        synchronized HeldLock lock() {
            return lock;
        }

        /** Lets other readers in. While a writer waits before the shared place, the thread keeps the exclusive lock, which is safe. */
        void downgrade() {
            var exclusive = lock();
            if (!exclusive.isHeld()) {
                return;
            }
            try {
                Waiting.uninterruptibly(replace(Waiting.uninterruptibly(source.share(exclusive, false))));
            } catch (ConcordException e) {
                if (exclusive.isHeld()) {
                    shareLater(exclusive);
                }
            }
        }

        private void shareLater(HeldLock exclusive) {
            var asked = source.share(exclusive, true);
            synchronized (this) {
                sharing = asked;
            }
            asked.thenAccept(this::replace);
            exclusive.lost().thenRun(() -> asked.cancel(false));
        }

        /** Goes on with the shared lock, unless the thread has unlocked or was told of a loss. Releases the other lock. */
        private CompletableFuture<Boolean> replace(HeldLock shared) {
            var other = shared;
            synchronized (this) {
                if (!isReleased && lock.isHeld()) {
                    other = lock;
                    lock = shared;
                }
            }
            return other.closeAsync();
        }

        /** Returns whether the thread has held the lock until now. */
        boolean release() {
            CompletableFuture<HeldLock> asked;
            synchronized (this) {
                isReleased = true;
                asked = sharing;
            }
            if (asked != null) {
                asked.cancel(false);
            }
            boolean isHeld = lock().isHeld();
            try {
                return Waiting.uninterruptibly(lock().closeAsync());
            } catch (ConcordException e) {
                // The client goes on trying to release the lock.
                return isHeld;
            }
        }
    }

    ThreadLocks(Set<Safeguard> safeguards) {
        this.safeguards = safeguards;
    }

    /** @throws IllegalArgumentException if the name is invalid */
    Lock lock(Source source, String name, boolean shared) {
        CoordinationName.encode(name);
        return new ThreadLock(source, name, shared);
    }

    private final class ThreadLock implements Lock {
        private final Source source;
        private final String name;
        private final boolean shared;

        ThreadLock(Source source, String name, boolean shared) {
            this.source = source;
            this.name = name;
            this.shared = shared;
        }

        @Override
        public void lock() {
            requirePossible();
            if (!lockAgain()) {
                hold(Optional.of(Waiting.uninterruptibly(source.acquire(name, shared, Claim.WAIT_MAX))));
            }
        }

        @Override
        public void lockInterruptibly() throws InterruptedException {
            requireNoInterrupt();
            requirePossible();
            if (!lockAgain()) {
                hold(Optional.of(Waiting.interruptibly(source.acquire(name, shared, Claim.WAIT_MAX))));
            }
        }

        @Override
        public boolean tryLock() {
            return !isNewlyLost() && !isUpgrade() && (lockAgain() || hold(Waiting.uninterruptibly(ask(Duration.ZERO))));
        }

        @Override
        public boolean tryLock(long time, TimeUnit unit) throws InterruptedException {
            var wait = Duration.ofNanos(unit.toNanos(time));
            requireNoInterrupt();
            return !isNewlyLost() && !isUpgrade() && (lockAgain() || hold(Waiting.interruptibly(ask(wait))));
        }

        @Override
        public void unlock() {
            var hold = holds.get(owner());
            if (hold == null || (shared ? hold.reads : hold.writes) == 0) {
                throw new IllegalMonitorStateException("the thread does not hold the lock '" + Escaped.text(name) + "'"
                        + (shared ? " for reading" : ""));
            }
            count(hold, -1);
            if (hold.writes + hold.reads == 0) {
                holds.compute(owner(), (owner, last) -> hold.earlier);
                if (!hold.release()) {
                    throw lost("before it was unlocked; another caller may have had it");
                }
            } else if (!shared && hold.writes == 0) {
                hold.downgrade();
            }
        }

        @Override
        public Condition newCondition() {
            throw new UnsupportedOperationException(
                    "a lock of the cluster does not support conditions; watch an entry instead");
        }

        private Owner owner() {
            return new Owner(Thread.currentThread(), name);
        }

        private CompletableFuture<Optional<HeldLock>> ask(Duration wait) {
            return Waiting.unlessHeld(source.acquire(name, shared, wait));
        }

        private void requireNoInterrupt() throws InterruptedException {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }

        private boolean isUpgrade() {
            var hold = holds.get(owner());
            return !shared && hold != null && !hold.isDropped && hold.writes == 0;
        }

        /** Returns true for the first call after the thread has lost the lock. */
        private boolean isNewlyLost() {
            var hold = holds.get(owner());
            if (hold == null || hold.isDropped || !safeguards.contains(Safeguard.REENTER_ONLY_IF_HELD)) {
                return false;
            }
            hold.isDropped = !hold.lock().isHeld();
            return hold.isDropped;
        }

        private void requirePossible() {
            if (isNewlyLost()) {
                throw lost("while the thread held it; stop the work that it protects");
            }
            if (isUpgrade()) {
                throw new IllegalMonitorStateException("the thread holds the lock '" + Escaped.text(name)
                        + "' for reading, and would wait for itself; unlock it first");
            }
        }

        private boolean lockAgain() {
            var hold = holds.get(owner());
            if (hold == null || hold.isDropped) {
                return false;
            }
            count(hold, 1);
            return true;
        }

        private boolean hold(Optional<HeldLock> acquired) {
            acquired.ifPresent(lock -> {
                var hold = new Hold(source, lock, holds.get(owner()));
                count(hold, 1);
                holds.put(owner(), hold);
            });
            return acquired.isPresent();
        }

        private void count(Hold hold, int change) {
            if (shared) {
                hold.reads += change;
            } else {
                hold.writes += change;
            }
        }

        private RefusedException lost(String when) {
            return new RefusedException(
                    ErrorCode.LOCK_LOST.code(), "the lock '" + Escaped.text(name) + "' was lost " + when);
        }
    }
}
