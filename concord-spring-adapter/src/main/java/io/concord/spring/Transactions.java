package io.concord.spring;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Ends a {@link CacheTransaction} with its Spring transaction. Loaded only if spring-tx is present.
 *
 * <p>Inside a JTA transaction that it has not begun, Spring reports a commit when its own method returns. It reports the real end
 * later. The work then runs both times.
 */
final class Transactions implements TransactionSynchronization {
    static final boolean HAS_JTA =
            ClassUtils.isPresent("jakarta.transaction.Synchronization", Transactions.class.getClassLoader());

    private static final ThreadLocal<Transactions> CURRENT = new ThreadLocal<>();

    private final CacheTransaction work = new CacheTransaction();

    /** Without an actual transaction, each statement commits by itself. */
    private final boolean atomic = TransactionSynchronizationManager.isActualTransactionActive();

    /** The work of the first reported commit, unless {@link JtaTransactions} repeats it. */
    private final CacheTransaction repeated = new CacheTransaction();

    private volatile boolean commitReported;
    private boolean completing;
    private boolean partlyRolledBack;
    private volatile boolean ending;
    private volatile boolean ended;

    private Transactions() {}

    /** Returns the transaction of this thread; null if it has none, or if its work is running. */
    static @Nullable CacheTransaction current() {
        if (!isManagedBySpring()) {
            var outer = outer();
            // It is too late to join such a transaction, but its methods must stay on this thread.
            return outer == null && isOuterRollbackOnly() ? new CacheTransaction() : outer;
        }
        var current = CURRENT.get();
        if (current == null || current.ended) {
            // Joins now, because JTA refuses that after an exception has marked it for rollback.
            outer();
            current = new Transactions();
            CURRENT.set(current);
        }
        TransactionSynchronizationManager.registerSynchronization(current);
        return current.ending ? null : current.work;
    }

    /** Returns false between Spring's transactional methods, even if the thread has a JTA transaction. */
    static boolean isManagedBySpring() {
        return TransactionSynchronizationManager.isSynchronizationActive();
    }

    /** Returns whether the thread is outside of Spring's methods, in a JTA transaction that cannot commit. */
    static boolean isOuterRollbackOnly() {
        return HAS_JTA && !isManagedBySpring() && JtaTransactions.isRollbackOnly();
    }

    private static @Nullable CacheTransaction outer() {
        return HAS_JTA ? JtaTransactions.current() : null;
    }

    /** Runs before the application's callbacks, which may read the caches. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void suspend() {
        CURRENT.remove();
    }

    @Override
    public void resume() {
        if (!completing || ending) {
            CURRENT.set(this);
        }
    }

    /** The thread's next method may belong to another JTA transaction. */
    @Override
    public void beforeCompletion() {
        completing = true;
        CURRENT.remove();
    }

    @Override
    public void savepointRollback(Object savepoint) {
        partlyRolledBack = true;
    }

    @Override
    public void afterCommit() {
        if (commitReported) {
            end(repeated, STATUS_COMMITTED);
            return;
        }
        commitReported = true;
        var outer = partlyRolledBack ? null : outer();
        work.copyTo(outer == null ? repeated : outer);
        end(work, STATUS_COMMITTED);
    }

    /** Spring calls only this method if the first change of a cache came from another callback after the commit. */
    @Override
    public void afterCompletion(int status) {
        try {
            if (commitReported && status != STATUS_COMMITTED) {
                end(repeated, STATUS_UNKNOWN);
            }
            end(work, status);
        } finally {
            ended = true;
            if (equals(CURRENT.get())) {
                CURRENT.remove();
            }
        }
    }

    private void end(CacheTransaction due, int status) {
        var outcome = switch (status) {
            case STATUS_COMMITTED -> partlyRolledBack ? Outcome.UNKNOWN : Outcome.COMMITTED;
            case STATUS_ROLLED_BACK -> atomic ? Outcome.ROLLED_BACK : Outcome.UNKNOWN;
            default -> Outcome.UNKNOWN;
        };
        var before = CURRENT.get();
        CURRENT.set(this);
        ending = true;
        try {
            // An interrupt must not make a committed transaction look failed.
            due.end(outcome, CompletableFuture::join).toCompletableFuture().join();
        } catch (CompletionException e) {
            throw Stages.unchecked(Stages.cause(e));
        } finally {
            ending = false;
            CURRENT.set(before);
        }
    }
}
