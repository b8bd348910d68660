package shop;

import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheInvalidateAll;
import io.quarkus.cache.CacheKey;
import io.quarkus.cache.CacheResult;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.persistence.EntityManager;
import jakarta.transaction.Transactional;
import java.util.function.Consumer;

/** Has one method for each usual combination of annotations. */
@Singleton
public class Catalog {
    int loads;

    @Inject
    EntityManager rows;

    @CacheResult(cacheName = "items")
    public Item item(int id) {
        loads++;
        return stored(id);
    }

    /** Returns a copy, which no later change of the session reaches. */
    @Transactional
    public Item stored(int id) {
        return rows.createQuery("select new shop.Item(id, name, version) from Item where id = :id", Item.class)
                .setParameter("id", id)
                .getSingleResult();
    }

    @Transactional
    public void add(int id) {
        rows.persist(new Item(id, "first", 0));
    }

    @Transactional
    @CacheInvalidate(cacheName = "items")
    public void evicts(@CacheKey int id, Consumer<Item> change) {
        write(id, change);
    }

    @Transactional
    @CacheInvalidateAll(cacheName = "items")
    public void clears(int id, Consumer<Item> change) {
        write(id, change);
    }

    @Transactional
    @CacheInvalidate(cacheName = "items")
    @CacheResult(cacheName = "items")
    public Item puts(@CacheKey int id, Consumer<Item> change) {
        return write(id, change);
    }

    @CacheInvalidate(cacheName = "items")
    public void evictsAround(@CacheKey int id, Consumer<Item> change) {
        QuarkusTransaction.joiningExisting().run(() -> write(id, change));
    }

    @CacheInvalidate(cacheName = "items")
    @CacheResult(cacheName = "items")
    public Item putsAround(@CacheKey int id, Consumer<Item> change) {
        return QuarkusTransaction.joiningExisting().call(() -> write(id, change));
    }

    private Item write(int id, Consumer<Item> change) {
        var item = rows.find(Item.class, id);
        change.accept(item);
        return item;
    }
}
