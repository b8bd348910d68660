package io.concord.it.transactions;

import io.concord.jcache.api.Values;
import io.concord.spring.CacheSettings;
import io.concord.spring.ConcordCacheManager;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheOperationInvocationContext;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

/** The cache, with one configuration for each order of the advice. The advice of transactions has the order 0. */
final class ShopCaching {
    private ShopCaching() {}

    @EnableCaching(order = -1)
    @Import(Caches.class)
    static class Outside {}

    @EnableCaching(order = 1)
    @Import(Caches.class)
    static class Inside {}

    /** Each cache of an annotation exists twice, with local and with shared values. The {@link Item} chooses one. */
    static class Caches {
        @Bean
        ConcordCacheManager cacheManager() {
            var builder = ConcordCacheManager.builder();
            for (var cache : List.of(Item.PRICES, Item.PAGES)) {
                builder.withCache(
                        name(Item.LOCAL_VALUES, cache),
                        CacheSettings.DEFAULTS
                                .withValues(Values.LOCAL)
                                .withTimeToLive(Duration.ofHours(1))
                                .withMaxEntries(10_000));
                builder.withCache(name(Item.SHARED_VALUES, cache), CacheSettings.DEFAULTS.withValues(Values.SHARED));
            }
            return builder.disableCreateOnMissingCache().build();
        }

        @Bean
        CachingConfigurer cachingConfigurer(ObjectProvider<ConcordCacheManager> manager) {
            return new CachingConfigurer() {
                @Override
                public CacheResolver cacheResolver() {
                    return new ItemResolver(manager.getObject());
                }
            };
        }
    }

    private static final class ItemResolver extends AbstractCacheResolver {
        ItemResolver(ConcordCacheManager manager) {
            super(manager);
        }

        @Override
        protected Collection<String> getCacheNames(CacheOperationInvocationContext<?> call) {
            var item = Item.of((Integer) Objects.requireNonNull(call.getArgs()[0]));
            return call.getOperation().getCacheNames().stream()
                    .map(cache -> name(item.place(cache), cache))
                    .toList();
        }
    }

    private static String name(String values, String cache) {
        return values + "-" + cache;
    }
}
