package io.concord.contract.transactions;

import io.concord.cache.adapter.JtaTransactions;
import io.concord.jcache.api.ConcordCaches;
import io.concord.quarkus.runtime.QuarkusCache;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.cache.CacheManager;

/** A shop on the cache interfaces of Quarkus, which reports the start of each transaction. */
final class QuarkusShop implements Shop {
    private final Jta jta;
    private final QuarkusCache prices;

    QuarkusShop(Database database, CacheManager caches) {
        jta = new Jta(database);
        var registry = jta.registry();
        jta.afterBegin = () -> JtaTransactions.noteStart(registry);
        prices = new QuarkusCache(
                caches.unwrap(ConcordCaches.class), "prices", Map.of(), new JtaTransactions(() -> registry));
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
        return prices.<Integer, Integer>get(id, this::stored).await().indefinitely();
    }

    @Override
    public int stored(int id) {
        return Product.priceIn(jta.jdbc(), id);
    }

    @Override
    public void change(Form form, int id, int price) {
        Runnable change = () -> {
            write(id, price);
            changeCache(form, id, price);
        };
        if (form == Form.PLAIN) {
            change.run();
        } else {
            jta.within(change);
        }
    }

    @Override
    public void changeCache(Form form, int id, int price) {
        if (form == Form.PUTS) {
            prices.put(id, CompletableFuture.completedFuture(price));
        } else {
            prices.invalidate(id).await().indefinitely();
        }
    }

    @Override
    public void write(int id, int price) {
        Product.write(jta.jdbc(), id, price);
    }

    @Override
    public void within(Manager manager, Runnable body) {
        jta.within(body);
    }

    @Override
    public void outside(Runnable body) {
        jta.outside(body);
    }

    @Override
    public void listen(Phase phase, Runnable listener) {
        jta.listen(phase == Phase.BEFORE_COMMIT, listener);
    }

    @Override
    public void close() {
        // The cache ends with its manager.
    }
}
