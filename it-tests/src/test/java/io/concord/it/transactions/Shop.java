package io.concord.it.transactions;

import io.concord.it.transactions.Table.Access;
import jakarta.persistence.EntityManagerFactory;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.springframework.orm.jpa.EntityManagerFactoryUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The beans that a request uses. */
record Shop(
        Table table,
        CachedReads reads,
        CachedWrites writes,
        PlatformTransactionManager transactions,
        EntityManagerFactory entityManagers,
        Recorder recorder) {

    /** The methods of {@link CachedReads}. */
    enum Read {
        PRICE,
        PRICE_ONCE,
        PRICE_IN_TRANSACTION,
        PRICE_WITH_CONDITIONS,
        PAGE,
        PAGE_ONCE;

        static List<Read> of(Item item) {
            return Stream.of(values())
                    .filter(read -> item.hasPage() || !read.isPage())
                    .toList();
        }

        boolean isPage() {
            return this == PAGE || this == PAGE_ONCE;
        }
    }

    long call(Read read, Item item, Access access) {
        recorder.calls(item, read.isPage() ? Item.PAGES : Item.PRICES);
        return switch (read) {
            case PRICE -> reads.price(item.id, access);
            case PRICE_ONCE -> reads.priceOnce(item.id, access);
            case PRICE_IN_TRANSACTION -> reads.priceInTransaction(item.id, access);
            case PRICE_WITH_CONDITIONS -> reads.priceOrRefresh(item.id, access, false);
            case PAGE -> reads.page(item.id, () -> call(Read.PRICE, item, access));
            case PAGE_ONCE -> reads.pageOnce(item.id, () -> call(Read.PRICE_ONCE, item, access));
        };
    }

    /** Compares every cached method with the database. No JVM may write meanwhile. */
    void check() {
        for (var item : Item.ALL) {
            long price = table.read(item.id, Access.JDBC);
            for (var read : Read.of(item)) {
                recorder.expect(read + " of " + item, call(read, item, Access.JDBC), price);
            }
        }
    }

    void inTransaction(Isolation isolation, Consumer<TransactionStatus> work) {
        var template = new TransactionTemplate(transactions);
        template.setIsolationLevel(isolation.value());
        template.executeWithoutResult(work);
    }

    /** Binds an entity manager to the thread, as {@code OpenEntityManagerInViewInterceptor} does for a web request. */
    void inView(Runnable work) {
        var entities = entityManagers.createEntityManager();
        TransactionSynchronizationManager.bindResource(entityManagers, new EntityManagerHolder(entities));
        try {
            work.run();
        } finally {
            TransactionSynchronizationManager.unbindResource(entityManagers);
            EntityManagerFactoryUtils.closeEntityManager(entities);
        }
    }
}
