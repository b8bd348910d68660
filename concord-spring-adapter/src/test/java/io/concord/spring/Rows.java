package io.concord.spring;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/** A table of prices with transactions. Each row begins as 1. A thread sees the committed rows and its own changes. */
final class Rows {
    private final Map<Integer, Integer> committed = new ConcurrentHashMap<>();
    private final ThreadLocal<@Nullable Map<Integer, Integer>> changed = new ThreadLocal<>();
    final AtomicInteger reads = new AtomicInteger();
    final AtomicInteger transactions = new AtomicInteger();

    /** Runs within each commit, as a flush of JPA does. */
    volatile Runnable flush = () -> {};

    int read(int id) {
        reads.incrementAndGet();
        var own = changed.get();
        return own == null ? committed(id) : own.getOrDefault(id, committed(id));
    }

    int committed(int id) {
        return committed.getOrDefault(id, 1);
    }

    void write(int id, int price) {
        Objects.requireNonNull(changed.get()).put(id, price);
    }

    @SuppressWarnings("serial")
    final class Manager extends AbstractPlatformTransactionManager {
        @Override
        protected Object doGetTransaction() {
            return this;
        }

        @Override
        protected boolean isExistingTransaction(Object transaction) {
            return changed.get() != null;
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {
            transactions.incrementAndGet();
            changed.set(new HashMap<>());
            EmptyTransactions.bindResource(this);
        }

        @Override
        protected void doCommit(DefaultTransactionStatus status) {
            flush.run();
            committed.putAll(Objects.requireNonNull(changed.get()));
        }

        @Override
        protected void doRollback(DefaultTransactionStatus status) {
            changed.set(new HashMap<>());
        }

        @Override
        protected void doSetRollbackOnly(DefaultTransactionStatus status) {
            // The tests let each exception pass the outer transaction, too.
        }

        @Override
        protected void doCleanupAfterCompletion(Object transaction) {
            changed.remove();
            EmptyTransactions.releaseResource(this);
        }
    }
}
