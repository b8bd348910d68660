package io.concord.benchmarks.comparison;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transactions of a simulated database. Each binds a resource to its thread, as a connection is bound, and commits nothing. */
final class SimulatedTransactions extends AbstractPlatformTransactionManager {
    private static final long serialVersionUID = 1;

    private static final class Resource extends ResourceHolderSupport {}

    @Override
    protected Object doGetTransaction() {
        return new Resource();
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
        ((Resource) transaction).setSynchronizedWithTransaction(true);
        TransactionSynchronizationManager.bindResource(this, transaction);
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {}

    @Override
    protected void doRollback(DefaultTransactionStatus status) {}

    @Override
    protected void doCleanupAfterCompletion(Object transaction) {
        ((Resource) TransactionSynchronizationManager.unbindResource(this)).clear();
    }
}
