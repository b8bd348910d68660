package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.KeyGenerator;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** The hits that skip Spring's interceptor, and those that must not. */
@Tag("boot-3")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FastHitsTest {
    private final LocalInstances instances = new LocalInstances();
    private final LocalInstances.Instance instance = instances.start(builder -> builder, Shop.class);
    private final Shop shop = instance.beans().getBean(Shop.class);
    private final Cache cache = instance.cache("prices");

    /** A key that notices who looks it up. */
    static final class Article {
        boolean wasIntercepted;

        @Override
        public int hashCode() {
            wasIntercepted = Stream.of(new Throwable().getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals(CacheInterceptor.class.getName()));
            return 1;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Article;
        }
    }

    static class Inherited {
        @Cacheable("prices")
        public String inherited(Object id) {
            return "loaded";
        }
    }

    @CacheConfig(cacheNames = "prices")
    static class Shop extends Inherited {
        @Cacheable
        public String price(Object id) {
            return "loaded";
        }

        @Cacheable
        public String price(Object id, String currency) {
            return "loaded";
        }

        @Cacheable(key = "#id", unless = "#result == null")
        public String named(String user, @Nullable Object id) {
            return "loaded";
        }

        @Cacheable(key = "#p1", sync = true)
        public String numbered(String user, Object id) {
            return "loaded";
        }

        @Cacheable(key = "#p0")
        public String misleading(String user, Object p0) {
            return "loaded";
        }

        @Cacheable
        public Optional<String> optional(Object id) {
            return Optional.of("loaded");
        }

        @Cacheable(condition = "false")
        public String never(Object id) {
            return "loaded";
        }

        @Cacheable(sync = true, unless = "false")
        public String invalid(Object id) {
            return "loaded";
        }
    }

    static class TenantKeys implements CachingConfigurer {
        @Override
        public KeyGenerator keyGenerator() {
            return (target, method, arguments) -> "acme:" + arguments[0];
        }
    }

    static class OwnInterceptor {
        @Bean
        @Primary
        CacheInterceptor subclass(CacheOperationSource operations) {
            var own = new CacheInterceptor() {
                private static final long serialVersionUID = 1;
            };
            own.setCacheOperationSource(operations);
            return own;
        }
    }

    record Decorators(ConcordCacheManager manager) implements CachingConfigurer {
        @Override
        public CacheManager cacheManager() {
            return new TransactionAwareCacheManagerProxy(manager);
        }
    }

    @AfterAll
    void stop() {
        instances.close();
    }

    @Test
    void plain_methods_find_the_key_that_spring_has_stored_without_its_interceptor() {
        assertFast(shop::price);
        assertFast(shop::inherited);
        assertFast(shop::optional);
        assertFast(id -> shop.price(id, "EUR"));
        assertFast(id -> shop.named("alice", id));
        assertFast(id -> shop.numbered("alice", id));
        assertFast(id -> shop.misleading("alice", id));
    }

    @ParameterizedTest
    @ValueSource(strings = {"prices", "stock"})
    void the_eviction_in_the_transaction_of_another_thread_leaves_hits_fast(String evicted) {
        var other = instance.cache(evicted);

        instance.transactions().executeWithoutResult(status -> {
            other.evict(5);

            CompletableFuture.runAsync(() -> {
                        assertFast(shop::price);
                        instance.transactions().executeWithoutResult(own -> assertFastHit(shop::price));
                    })
                    .join();
        });
    }

    @Test
    void the_callers_own_transaction_hides_only_the_cache_that_it_has_changed() {
        var stock = instance.cache("stock");
        cache.put(6, "cached");
        shop.price(new Article());

        instance.transactions().executeWithoutResult(status -> {
            stock.evict(6);
            assertFastHit(shop::price);

            cache.evict(6);
            assertThat(shop.price(6)).isEqualTo("loaded");
        });
    }

    @Test
    void overloaded_methods_have_their_own_keys() {
        cache.put(1, "plain");
        cache.put(new SimpleKey(1, "EUR"), "in euros");

        assertThat(shop.price(1)).isEqualTo("plain");
        assertThat(shop.price(1, "EUR")).isEqualTo("in euros");
    }

    @Test
    void a_cached_null_is_null_or_an_empty_optional() {
        cache.put(2, null);

        assertThat(shop.price(2)).isNull();
        assertThat(shop.optional(2)).isEmpty();
    }

    @Test
    void springs_conditions_and_refusals_apply_to_a_cached_key() {
        cache.put(3, "cached");

        assertThat(shop.never(3)).isEqualTo("loaded");
        assertThatThrownBy(() -> shop.invalid(3)).hasMessageContaining("unless");
        assertThatThrownBy(() -> shop.named("alice", null)).hasMessageContaining("Null key");
    }

    @Test
    void a_key_generator_of_the_application_decides_the_key() {
        var other = instances.start(builder -> builder, Shop.class, TenantKeys.class);
        other.cache("prices").put(4, "of no tenant");

        assertThat(other.beans().getBean(Shop.class).price(4)).isEqualTo("loaded");
    }

    @Test
    void an_interceptor_of_the_application_sees_each_hit() {
        var beans = instances
                .start(builder -> builder, Shop.class, OwnInterceptor.class)
                .beans();

        assertIntercepted(beans.getBean(Shop.class));
    }

    @Test
    void a_decorator_of_the_application_sees_each_hit() {
        var beans = instances
                .start(builder -> builder, Shop.class, Decorators.class)
                .beans();

        assertIntercepted(beans.getBean(Shop.class));
    }

    private static void assertIntercepted(Shop other) {
        other.price(new Article());
        var found = new Article();
        other.price(found);
        assertThat(found.wasIntercepted).isTrue();
    }

    private void assertFast(Function<Article, Object> method) {
        cache.clear();
        var missed = new Article();
        var loaded = method.apply(missed);
        assertThat(missed.wasIntercepted).isTrue();

        assertThat(assertFastHit(method)).isEqualTo(loaded);
    }

    private static Object assertFastHit(Function<Article, Object> method) {
        var found = new Article();
        var value = method.apply(found);
        assertThat(found.wasIntercepted).isFalse();
        return value;
    }
}
