package io.concord.contract.transactions;

import io.concord.contract.Containers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Singleton;
import jakarta.transaction.TransactionScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntSupplier;
import javax.cache.CacheManager;
import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;

/** A shop on Weld. As in a server, the cache's interceptor runs within the transaction. */
final class CdiShop implements Shop {
    private final Jta jta;
    private final SeContainer container;
    private final Prices prices;

    @Singleton
    static class Producers {
        @Produces
        TransactionSynchronizationRegistry registry(Jta jta) {
            return jta.registry();
        }
    }

    @ApplicationScoped
    @CacheDefaults(cacheName = "prices")
    static class Prices {
        @CacheResult
        int price(@CacheKey int id, IntSupplier query) {
            return query.getAsInt();
        }

        @CacheRemove
        void evicts(@CacheKey int id, Runnable write) {
            write.run();
        }

        @CachePut
        void puts(@CacheKey int id, @CacheValue int price, Runnable write) {
            write.run();
        }
    }

    CdiShop(Database database, CacheManager caches) {
        jta = new Jta(database);
        container = Containers.start(caches, List.of(jta), Producers.class, Prices.class);
        prices = container.select(Prices.class).get();
    }

    @Override
    public Set<Form> forms() {
        return EnumSet.of(Form.EVICTS, Form.PUTS, Form.PLAIN);
    }

    @Override
    public Set<Manager> managers() {
        return EnumSet.of(Manager.DATABASE);
    }

    @Override
    public int price(int id) {
        return prices.price(id, () -> stored(id));
    }

    @Override
    public int stored(int id) {
        return Product.priceIn(jta.jdbc(), id);
    }

    @Override
    public void change(Form form, int id, int price) {
        Runnable write = () -> write(id, price);
        switch (form) {
            case EVICTS -> jta.within(() -> prices.evicts(id, write));
            case PUTS -> jta.within(() -> prices.puts(id, price, write));
            default -> prices.evicts(id, write);
        }
    }

    @Override
    public void write(int id, int price) {
        Product.write(jta.jdbc(), id, price);
    }

    @Override
    public void changeCache(Form form, int id, int price) {
        if (form == Form.PUTS) {
            prices.puts(id, price, () -> {});
        } else {
            prices.evicts(id, () -> {});
        }
    }

    @Override
    public void within(Manager manager, Runnable body) {
        jta.within(body);
    }

    @Override
    public void outside(Runnable body) {
        jta.outside(body);
    }

    /** Lets the server fire the event of a new transaction. */
    CdiShop withEvents() {
        var events = container.getBeanManager().getEvent().select(Initialized.Literal.of(TransactionScoped.class));
        jta.afterBegin = () -> events.fire(new Object());
        return this;
    }

    @Override
    public void listen(Phase phase, Runnable listener) {
        jta.listen(phase == Phase.BEFORE_COMMIT, listener);
    }

    @Override
    public void close() {
        container.close();
    }
}
