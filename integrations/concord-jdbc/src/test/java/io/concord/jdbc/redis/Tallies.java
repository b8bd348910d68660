package io.concord.jdbc.redis;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.transaction.annotation.Transactional;

/** The cached methods. A program supplies their bodies. */
@CacheConfig(cacheNames = Tallies.CACHE)
class Tallies {
    static final String CACHE = "tallies";

    /** Allows no nulls. */
    static final String STRICT_CACHE = "strict";

    /** Has a short time to live. */
    static final String BRIEF_CACHE = "brief";

    @Cacheable(key = "#p0")
    public @Nullable Tally load(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @Cacheable(key = "#p0", sync = true)
    public @Nullable Tally loadOnce(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @CachePut(key = "#p0")
    public @Nullable Tally put(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @Cacheable(key = "#p0")
    @CachePut(key = "#p0")
    public @Nullable Tally refresh(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @Transactional
    @CachePut(key = "#p0")
    public @Nullable Tally putInTransaction(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @CacheEvict(key = "#p0")
    public @Nullable Tally evict(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @CacheEvict(key = "#p0", beforeInvocation = true)
    public @Nullable Tally evictBefore(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @Transactional
    @CacheEvict(key = "#p0")
    public @Nullable Tally evictInTransaction(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @CacheEvict(allEntries = true)
    public @Nullable Tally clear(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @CacheEvict(allEntries = true, beforeInvocation = true)
    @CachePut(key = "#p0")
    public @Nullable Tally clearAndPut(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @Transactional
    @CachePut(key = "#p0")
    @CacheEvict(allEntries = true)
    public @Nullable Tally putAndClear(int key, Supplier<@Nullable Tally> body) {
        return body.get();
    }

    @CachePut(key = "#p0")
    public CompletableFuture<Tally> putFuture(int key, Tally value) {
        return CompletableFuture.completedFuture(value);
    }
}
