package io.concord.spring;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/** Ends a {@link CacheTransaction} with its Spring transaction. Loaded only if spring-tx is present. */
final class Transactions implements TransactionSynchronization {
    static final boolean HAS_JTA =
            ClassUtils.isPresent("jakarta.transaction.Synchronization", Transactions.class.getClassLoader());

    private static final ThreadLocal<Transactions> CURRENT = new ThreadLocal<>();

    private final CacheTransaction work = new CacheTransaction();

    /** Without an actual transaction, each statement commits by itself. */
    private final boolean atomic = TransactionSynchronizationManager.isActualTransactionActive();

    private boolean partlyRolledBack;
    private volatile boolean ending;
    private volatile boolean ended;

    private Transactions() {}

    /** Returns the transaction of this thread; null if it has none, or if its work is running. */
    static @Nullable CacheTransaction current() {
        if (!isManagedBySpring()) {
            return outer();
        }
        var current = CURRENT.get();
        if (current == null || current.ended) {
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
        CURRENT.set(this);
    }

    @Override
    public void savepointRollback(Object savepoint) {
        partlyRolledBack = true;
    }

    @Override
    public void afterCommit() {
        end(STATUS_COMMITTED);
    }

    /** Spring calls only this method if the first change of a cache came from another callback after the commit. */
    @Override
    public void afterCompletion(int status) {
        try {
            end(status);
        } finally {
            ended = true;
            CURRENT.remove();
        }
    }

    private void end(int status) {
        var outcome = switch (status) {
            case STATUS_COMMITTED -> partlyRolledBack ? Outcome.UNKNOWN : Outcome.COMMITTED;
            case STATUS_ROLLED_BACK -> atomic ? Outcome.ROLLED_BACK : Outcome.UNKNOWN;
            default -> Outcome.UNKNOWN;
        };
        ending = true;
        try {
            // An interrupt must not make a committed transaction look failed.
            work.end(outcome, CompletableFuture::join).toCompletableFuture().join();
        } catch (CompletionException e) {
            throw Stages.unchecked(Stages.cause(e));
        } finally {
            ending = false;
        }
    }
}
