package shop;

import jakarta.enterprise.context.ApplicationScoped;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;

/** Has the annotations that quarkus-spring-cache translates. Its methods return the number of their load. */
@ApplicationScoped
public class SpringPrices {
    private int loads;

    @Cacheable("spring")
    public int of(String id) {
        return ++loads;
    }

    @CachePut("spring")
    public int put(String id) {
        return ++loads;
    }

    @CacheEvict("spring")
    public void drop(String id) {}
}
