package io.concord.it.transactions;

import static io.concord.it.transactions.Item.PAGES;
import static io.concord.it.transactions.Item.PRICES;

import io.concord.it.transactions.Table.Access;
import io.concord.it.versions.Loops;
import java.time.Duration;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Caching;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The methods that change a price and its cached values. */
class CachedWrites {
    private static final Duration LISTENER_MAX = Duration.ofMillis(10);

    private final Table table;

    CachedWrites(Table table) {
        this.table = table;
    }

    @Transactional
    @CacheEvict(cacheNames = PRICES, key = "#id")
    public void evictPrice(int id, long price, Access access) {
        write(id, price, access);
    }

    @Transactional
    @CacheEvict(
            cacheNames = {PAGES, PRICES},
            key = "#id")
    public void evictPageAndPrice(int id, long price, Access access) {
        write(id, price, access);
    }

    @Transactional
    @Caching(
            evict = {@CacheEvict(cacheNames = PRICES, key = "#id"), @CacheEvict(cacheNames = PAGES, allEntries = true)})
    public void evictPriceAndClearPages(int id, long price, Access access) {
        write(id, price, access);
    }

    @CacheEvict(
            cacheNames = {PAGES, PRICES},
            key = "#id")
    public void evictPageAndPriceWithoutTransaction(int id, long price) {
        table.write(id, price, Access.JDBC);
    }

    @Transactional
    @CacheEvict(
            cacheNames = {PAGES, PRICES},
            key = "#id",
            beforeInvocation = true)
    public void evictPageAndPriceFirst(int id, Runnable write) {
        write.run();
    }

    @Transactional
    @CacheEvict(cacheNames = PRICES, key = "#id", beforeInvocation = true)
    public void evictPriceFirst(int id, Runnable write) {
        write.run();
    }

    @Transactional
    @CacheEvict(cacheNames = PRICES, key = "#id")
    public void evictPriceAndNotify(int id, long price, Access access, Runnable listener) {
        write(id, price, access, listener);
    }

    /** Correct only in a transaction that also evicts the price. */
    @CacheEvict(cacheNames = PAGES, key = "#id")
    public void evictPage(int id) {}

    @Transactional
    @CachePut(cacheNames = PRICES, key = "#id")
    public long putPrice(int id, long price, Access access) {
        write(id, price, access);
        return price;
    }

    @Transactional
    @CachePut(cacheNames = PRICES, key = "#id")
    @CacheEvict(cacheNames = PAGES, key = "#id")
    public long putPriceAndEvictPage(int id, long price, Access access) {
        write(id, price, access);
        return price;
    }

    /** The callback stands for a listener, which takes time after the row is unlocked. */
    private void write(int id, long price, Access access) {
        write(id, price, access, () -> Loops.pause(LISTENER_MAX));
    }

    private void write(int id, long price, Access access, Runnable listener) {
        table.write(id, price, access);
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                listener.run();
            }
        });
    }
}
