package io.concord.contract.transactions;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** A manager of transactions that have nothing to do with the database. */
final class OtherManager extends AbstractPlatformTransactionManager {
    private static final long serialVersionUID = 1;

    private final boolean hasResource;

    OtherManager(Shop.Manager kind) {
        hasResource = kind != Shop.Manager.NO_RESOURCES;
        setTransactionSynchronization(kind == Shop.Manager.MESSAGES ? SYNCHRONIZATION_NEVER : SYNCHRONIZATION_ALWAYS);
    }

    @Override
    protected Object doGetTransaction() {
        return new Object();
    }

    @Override
    protected void doBegin(Object transaction, TransactionDefinition definition) {
        if (hasResource) {
            var producer = new ResourceHolderSupport() {};
            producer.setSynchronizedWithTransaction(true);
            TransactionSynchronizationManager.bindResource(transaction, producer);
        }
    }

    @Override
    protected void doCommit(DefaultTransactionStatus status) {
        // The tests send no messages.
    }

    @Override
    protected void doRollback(DefaultTransactionStatus status) {
        // The tests send no messages.
    }

    @Override
    protected void doCleanupAfterCompletion(Object transaction) {
        if (TransactionSynchronizationManager.unbindResourceIfPossible(transaction)
                instanceof ResourceHolderSupport producer) {
            producer.clear();
        }
    }
}
