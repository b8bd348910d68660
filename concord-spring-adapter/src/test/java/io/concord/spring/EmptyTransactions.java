package io.concord.spring;

import org.springframework.transaction.SavepointManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A transaction manager whose resource has no data. It only runs the callbacks of transactions. */
final class EmptyTransactions extends AbstractPlatformTransactionManager {
    private static final long serialVersionUID = 1;

    @Override
    protected Object doGetTransaction() {
        return new Savepoints();
    }

    private static final class Savepoints implements SavepointManager {
        @Override
        public Object createSavepoint() {
            return "savepoint";
        }

        @Override
        public void rollbackToSavepoint(Object savepoint) {}

        @Override
        public void releaseSavepoint(Object savepoint) {}
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
        bindResource(transaction);
    }

    @Override
    protected void doCleanupAfterCompletion(Object transaction) {
        releaseResource(transaction);
    }

    /** Without a resource, the changes of caches would not wait for the commit. */
    static void bindResource(Object key) {
        var resource = new ResourceHolderSupport() {};
        resource.setSynchronizedWithTransaction(true);
        TransactionSynchronizationManager.bindResource(key, resource);
    }

    static void releaseResource(Object key) {
        ((ResourceHolderSupport) TransactionSynchronizationManager.unbindResource(key)).clear();
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        // There is no data.
    }

    @Override
    protected void doRollback(DefaultTransactionStatus status) {
        // There is no data.
    }
}
