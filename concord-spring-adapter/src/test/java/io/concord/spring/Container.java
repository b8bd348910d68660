package io.concord.spring;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.TransactionSynchronizationRegistry;
import jakarta.transaction.UserTransaction;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The JTA transactions of an application server. Like Narayana, it runs the last callback first. */
public final class Container implements UserTransaction, TransactionSynchronizationRegistry {
    private final ThreadLocal<Deque<Transaction>> open = ThreadLocal.withInitial(ArrayDeque::new);

    private static final class Transaction {
        final Deque<Synchronization> callbacks = new ArrayDeque<>();
        final Map<Object, Object> resources = new HashMap<>();
        boolean rollbackOnly;
    }

    /** A resource that commits before all callbacks. */
    public interface Resource {
        void commit();
    }

    private Transaction current() {
        return Objects.requireNonNull(open.get().peek());
    }

    /** Suspends the thread's transaction until the new one ends. */
    @Override
    public void begin() {
        open.get().push(new Transaction());
    }

    @Override
    public void commit() {
        if (getRollbackOnly()) {
            rollback();
            return;
        }
        List.copyOf(current().callbacks).forEach(Synchronization::beforeCompletion);
        for (var value : current().resources.values()) {
            if (value instanceof Resource resource) {
                resource.commit();
            }
        }
        end(Status.STATUS_COMMITTED);
    }

    @Override
    public void rollback() {
        end(Status.STATUS_ROLLEDBACK);
    }

    private void end(int status) {
        var suspended = open.get();
        open.remove();
        try {
            suspended.pop().callbacks.forEach(callback -> callback.afterCompletion(status));
        } finally {
            open.set(suspended);
        }
    }

    @Override
    public int getStatus() {
        if (open.get().isEmpty()) {
            return Status.STATUS_NO_TRANSACTION;
        }
        return getRollbackOnly() ? Status.STATUS_MARKED_ROLLBACK : Status.STATUS_ACTIVE;
    }

    @Override
    public void registerInterposedSynchronization(Synchronization callback) {
        if (getRollbackOnly()) {
            throw new IllegalStateException("the transaction is marked for rollback");
        }
        current().callbacks.push(callback);
    }

    @Override
    public int getTransactionStatus() {
        return getStatus();
    }

    @Override
    public @Nullable Object getTransactionKey() {
        return open.get().peek();
    }

    @Override
    public void putResource(Object key, Object value) {
        current().resources.put(key, value);
    }

    @Override
    public @Nullable Object getResource(Object key) {
        return current().resources.get(key);
    }

    @Override
    public void setRollbackOnly() {
        current().rollbackOnly = true;
    }

    @Override
    public boolean getRollbackOnly() {
        return current().rollbackOnly;
    }

    @Override
    public void setTransactionTimeout(int seconds) {}
}
