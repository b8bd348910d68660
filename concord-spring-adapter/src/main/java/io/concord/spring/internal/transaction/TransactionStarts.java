package io.concord.spring.internal.transaction;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/**
 * Learns from a transaction manager when its transactions begin and end. Loaded only if spring-tx is present.
 *
 * @param beforeBegin runs on the thread of a transaction; null for a reactive manager
 */
record TransactionStarts(
        ConfigurableTransactionManager manager, @Nullable Runnable beforeBegin)
        implements TransactionExecutionListener, ApplicationCallbacks.Own {
    // Justification: static, because a subscriber does not tell which manager its transaction belongs to.
    private static final Map<TransactionExecution, Long> REACTIVE = Collections.synchronizedMap(new WeakHashMap<>());

    /** Returns whether the bean is a transaction manager. */
    static boolean watch(Object bean, Runnable beforeBegin) {
        if (!(bean instanceof ConfigurableTransactionManager manager)) {
            return false;
        }
        var listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
        if (listeners.stream().noneMatch(TransactionStarts.class::isInstance)) {
            // The application's listeners may run statements.
            listeners.add(
                    0, new TransactionStarts(manager, bean instanceof PlatformTransactionManager ? beforeBegin : null));
            manager.setTransactionExecutionListeners(listeners);
        }
        return true;
    }

    /** Returns the earliest start of the open reactive transactions with this name. Spring does not tell which one a subscriber has. */
    static long ofReactive(@Nullable String name) {
        long now = System.nanoTime();
        synchronized (REACTIVE) {
            return now
                    - REACTIVE.entrySet().stream()
                            .filter(open -> open.getKey().getTransactionName().equals(Objects.toString(name, "")))
                            .mapToLong(open -> now - open.getValue())
                            .max()
                            .orElse(0);
        }
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        if (beforeBegin == null) {
            REACTIVE.put(transaction, System.nanoTime());
        } else if (transaction.isNewTransaction()) {
            beforeBegin.run();
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        if (failure != null) {
            ended(transaction);
        } else if (beforeBegin != null && transaction.isNewTransaction()) {
            Transactions.begun(manager, transaction);
        }
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        Transactions.beforeEnd(manager, transaction, true);
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
        Transactions.beforeEnd(manager, transaction, false);
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        ended(transaction);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        ended(transaction);
    }

    private void ended(TransactionExecution transaction) {
        if (beforeBegin == null) {
            REACTIVE.remove(transaction);
        } else {
            Transactions.afterCallbacks(manager, transaction);
        }
    }
}
