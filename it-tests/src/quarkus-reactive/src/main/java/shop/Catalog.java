package shop;

import io.quarkus.cache.CacheInvalidate;
import io.quarkus.cache.CacheKey;
import io.quarkus.cache.CacheResult;
import io.quarkus.hibernate.reactive.panache.common.WithSession;
import io.quarkus.hibernate.reactive.panache.common.WithTransaction;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import java.util.concurrent.atomic.AtomicInteger;
import kotlin.coroutines.Continuation;

@Path("/")
public class Catalog {
    private final AtomicInteger loads = new AtomicInteger();

    @GET
    @Path("add/{id}")
    @WithTransaction
    public Uni<String> add(String id) {
        var item = new Item();
        item.id = id;
        item.price = "old";
        return item.persist().replaceWith("done");
    }

    @GET
    @Path("read/{id}")
    @WithSession
    @CacheResult(cacheName = "prices")
    public Uni<String> price(String id) {
        return Item.<Item>findById(id).map(item -> item.price + " " + loads.incrementAndGet());
    }

    @GET
    @Path("change/{id}/{price}")
    @WithTransaction
    @CacheInvalidate(cacheName = "prices")
    public Uni<String> change(@CacheKey String id, String price) {
        return Item.<Item>findById(id).map(item -> item.price = price);
    }

    /** Has the signature to which Kotlin compiles a suspending function. */
    @CacheResult(cacheName = "prices")
    public Object suspending(@CacheKey String id, Continuation<String> caller) {
        return id;
    }
}
