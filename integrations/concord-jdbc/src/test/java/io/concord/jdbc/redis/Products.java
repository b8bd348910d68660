package io.concord.jdbc.redis;

import com.fasterxml.jackson.annotation.JsonIgnore;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.transaction.annotation.Transactional;

/** Cached methods that return an entity with a lazy collection. */
@CacheConfig(cacheNames = Tallies.CACHE)
class Products {
    private final EntityManager entities;

    @Entity(name = "Product")
    static class Product implements Serializable {
        private static final long serialVersionUID = 1;

        @Id
        public UUID id = UUID.randomUUID();

        int price;

        // Justification: Hibernate needs the interface, and its collections are serializable.
        @SuppressWarnings("serial")
        @JsonIgnore
        @ElementCollection
        List<String> reviews = new ArrayList<>();
    }

    Products(EntityManager entities) {
        this.entities = entities;
    }

    @Transactional
    @CachePut(key = "#result.id")
    public Product create(int price) {
        var product = new Product();
        product.price = price;
        product.reviews.add("strong");
        entities.persist(product);
        return product;
    }

    @Transactional
    @CachePut(key = "#p0")
    public Product update(UUID id, int price) {
        var product = entities.find(Product.class, id);
        product.price = price;
        return product;
    }

    @Cacheable
    public Product find(UUID id) {
        return entities.find(Product.class, id);
    }
}
