package io.concord.jdbc.forms;

import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/** The annotated methods. Each runs the body that it is given. */
@CacheConfig(cacheNames = Catalogue.CACHE)
class Catalogue {
    static final String CACHE = "products";

    record Changed(Runnable listener) {}

    @Cacheable(key = "#key")
    public Product get(Object key, Supplier<Product> body) {
        return body.get();
    }

    @Cacheable(key = "#key", sync = true)
    public Product getOnce(Object key, Supplier<Product> body) {
        return body.get();
    }

    @Transactional(readOnly = true)
    @Cacheable(key = "#key")
    public Product getInTransaction(Object key, Supplier<Product> body) {
        return body.get();
    }

    @Transactional
    public Product inTransaction(Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CacheEvict(key = "#key")
    public Product evict(Object key, Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CacheEvict(key = "#key", beforeInvocation = true)
    public Product evictFirst(Object key, Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CacheEvict(key = "#key", condition = "#changes")
    public Product evictIf(Object key, boolean changes, Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CacheEvict(key = "#key", condition = "#changes", beforeInvocation = true)
    public Product evictFirstIf(Object key, boolean changes, Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CacheEvict(key = "#key", condition = "#result.version > #version")
    public Product evictIfNewer(Object key, int version, Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CacheEvict(allEntries = true)
    public Product clear(Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CacheEvict(allEntries = true, beforeInvocation = true)
    public Product clearFirst(Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CachePut(key = "#key")
    public Product put(Object key, Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CachePut(key = "#key", unless = "#result.version == #version")
    public Product putIfNewer(Object key, int version, Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CachePut(key = "#result.id")
    public Product createById(Callable<Product> body) throws Exception {
        return body.call();
    }

    @Transactional
    @CachePut(key = "#result")
    public Product createByEntity(Callable<Product> body) throws Exception {
        return body.call();
    }

    @TransactionalEventListener
    public void afterCommit(Changed event) {
        event.listener().run();
    }
}
