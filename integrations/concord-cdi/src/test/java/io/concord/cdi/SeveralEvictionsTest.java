package io.concord.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.jcache.api.UnavailableException;
import jakarta.enterprise.context.Dependent;
import java.lang.annotation.Annotation;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheKeyGenerator;
import javax.cache.annotation.CacheKeyInvocationContext;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;
import javax.cache.annotation.GeneratedCacheKey;
import org.junit.jupiter.api.Test;

class SeveralEvictionsTest {
    /** Runs the argument between the two evictions. */
    public static class Visiting implements CacheKeyGenerator {
        record Tea() implements GeneratedCacheKey {}

        @Override
        public GeneratedCacheKey generateCacheKey(CacheKeyInvocationContext<? extends Annotation> call) {
            if (call.getKeyParameters()[0].getValue() instanceof Runnable visitor) {
                visitor.run();
            }
            return new Tea();
        }
    }

    @Dependent
    @CacheDefaults(cacheKeyGenerator = Visiting.class)
    static class Shop {
        @CacheResult(cacheName = "shop-prices")
        String price(String row) {
            return row;
        }

        @CacheResult(cacheName = "shop-pages")
        String page(Supplier<String> price) {
            return price.get();
        }

        @CacheRemoveAll(cacheName = "shop-pages")
        @CacheRemove(cacheName = "shop-prices")
        void change(Runnable visitor) {}

        @CacheRemoveAll(cacheName = "shop-pages")
        @CacheRemove(cacheName = "shop-prices")
        @CachePut(cacheName = "shop-news")
        void announce(Runnable visitor, @CacheValue String news) {}
    }

    @Test
    void a_page_that_is_rebuilt_between_the_evictions_of_a_call_does_not_stay() {
        try (var application = Applications.start(Map.of(), Shop.class)) {
            var shop = application.select(Shop.class).get();
            // Weld does not intercept the nested calls of one bean.
            var other = application.select(Shop.class).get();
            Supplier<String> page = () -> shop.page(() -> other.price("new"));
            shop.price("old");

            shop.change(
                    () -> assertThat(CompletableFuture.supplyAsync(page).join()).isEqualTo("old"));

            assertThat(page.get()).isEqualTo("new");
        }
    }

    @Test
    void a_failed_change_does_not_skip_the_others() {
        try (var application = Applications.start(Map.of(), Shop.class)) {
            var shop = application.select(Shop.class).get();
            var attempts = new AtomicInteger();
            Runnable outage = () -> {
                attempts.incrementAndGet();
                throw new UnavailableException("no member answers", null);
            };

            assertThatThrownBy(() -> shop.announce(outage, "sale")).isInstanceOf(UnavailableException.class);

            assertThat(attempts).hasValue(2);
        }
    }
}
