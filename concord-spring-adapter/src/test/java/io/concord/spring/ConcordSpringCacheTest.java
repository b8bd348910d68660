package io.concord.spring;

import io.concord.embedded.ConcordTest;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.springframework.cache.Cache;

/** Runs Spring's contract for caches with {@link ConcordSpringCache}. */
@ConcordTest
@Tag("boot-3")
class ConcordSpringCacheTest extends RetrieveContract {
    private final EmbeddedManager embedded = new EmbeddedManager();
    private final ConcordCacheManager manager = ConcordCacheManager.builder(embedded.manager())
            .withCache(CACHE_NAME_WITHOUT_NULL, CacheSettings.DEFAULTS.withoutNullValues())
            .build();

    @AfterEach
    void close() {
        manager.destroy();
        embedded.close();
    }

    @Override
    protected Cache cache() {
        return Objects.requireNonNull(manager.getCache(CACHE_NAME));
    }

    @Override
    protected Cache cacheWithoutNull() {
        return Objects.requireNonNull(manager.getCache(CACHE_NAME_WITHOUT_NULL));
    }

    @Override
    protected Object nativeCache() {
        return embedded.manager().getCache(CACHE_NAME);
    }
}
