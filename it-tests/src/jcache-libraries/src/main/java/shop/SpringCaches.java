package shop;

import javax.cache.Caching;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.caffeine.CaffeineCacheManager;

/** Opens Spring's caches with the product that is also the provider of JCache. */
final class SpringCaches {
    static Cache open(String name) {
        var provider = Caching.getCachingProvider();
        return (provider.getClass().getName().startsWith("io.concord.")
                        ? ofConcord(provider.getCacheManager())
                        : new CaffeineCacheManager())
                .getCache(name);
    }

    /** Uses reflection, because this project compiles without Concord. */
    private static CacheManager ofConcord(javax.cache.CacheManager client) {
        try {
            var builder = Class.forName("io.concord.spring.ConcordCacheManager")
                    .getMethod("builder", javax.cache.CacheManager.class)
                    .invoke(null, client);
            return (CacheManager) builder.getClass().getMethod("build").invoke(builder);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
