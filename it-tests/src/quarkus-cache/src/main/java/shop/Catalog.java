package shop;

import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheKey;
import io.quarkus.cache.CacheResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;

/** The example of the guide. */
@ApplicationScoped
public class Catalog {
    @CacheResult(cacheName = "items")
    public Item item(String id) {
        return Item.findById(id);
    }

    @Transactional
    @CacheInvalidate(cacheName = "items")
    public void change(@CacheKey String id, String price) {
        Item.update("price = ?1 where id = ?2", price, id);
    }
}
