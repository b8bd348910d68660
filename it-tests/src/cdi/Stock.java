package catalog;

import jakarta.ejb.Stateless;
import jakarta.enterprise.context.Dependent;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResult;

/** A bean with local values. On a server without EJB, it is a plain bean. */
@Stateless
@Dependent
public class Stock {
    @CacheResult(cacheName = "stock")
    public String count(@CacheKey String item, String inDatabase) {
        return inDatabase;
    }

    @CacheRemove(cacheName = "stock")
    public void sell(String item) {}
}
