package io.concord.sample;

import java.util.function.Supplier;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.http.ResponseEntity;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Keeps orders in Concord's store, through JCache. They are in no database. */
@RestController
class Orders {
    private final Supplier<Cache<String, String>> orders;

    /** The first order opens the cache, so that the shop also starts with Caffeine. */
    Orders(ObjectProvider<CacheManager> manager) {
        var configuration = new MutableConfiguration<String, String>().setTypes(String.class, String.class);
        orders = SingletonSupplier.of(() -> manager.getObject().createCache("orders", configuration));
    }

    @PutMapping("/orders/{id}")
    void put(@PathVariable("id") String id, @RequestParam("item") String item) {
        orders.get().put(id, item);
    }

    @GetMapping(path = "/orders/{id}", produces = "text/plain")
    ResponseEntity<String> get(@PathVariable("id") String id) {
        return ResponseEntity.ofNullable(orders.get().get(id));
    }
}
