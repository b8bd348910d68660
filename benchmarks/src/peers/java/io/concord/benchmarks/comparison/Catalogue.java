package io.concord.benchmarks.comparison;

import java.io.Serializable;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.function.LongFunction;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;

/** The cached service of one instance of an application. */
public class Catalogue {
    /** A row of the database. Each change raises its version. */
    public record Product(long id, int version, String name, BigDecimal price, Instant created, List<String> labels)
            implements Serializable {
        static Product of(long id, int version) {
            return new Product(
                    id,
                    version,
                    "Product " + id + " with a name of ordinary length",
                    BigDecimal.valueOf(id, 2),
                    Instant.ofEpochSecond(id),
                    List.of("garden", "tools", "sale"));
        }
    }

    private final LongFunction<Product> database;

    Catalogue(LongFunction<Product> database) {
        this.database = database;
    }

    @Cacheable("products")
    public Product find(long id) {
        return database.apply(id);
    }

    @Cacheable(cacheNames = "products", key = "#id")
    public Product findByExpression(long id) {
        return find(id);
    }

    @Cacheable("new-products")
    public Product findNew(long id) {
        return find(id);
    }

    @CacheEvict("products")
    public void changed(long id) {
        // The annotation does the work.
    }

    @CacheEvict("orders")
    public void ordered(long id) {
        // The annotation does the work.
    }
}
