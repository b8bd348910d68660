package io.concord.contract.shared;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.spring.ConcordCacheManager;
import io.concord.spring.ConcordCachePostProcessor;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.cache.CacheManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** The contract for Spring's annotations. */
class SharedSpringTest extends MethodContract {
    @EnableCaching
    static class Carts {
        private final Source source;

        Carts(Source source) {
            this.source = source;
        }

        @Cacheable(CACHE)
        public @Nullable Object read(Object key) {
            return source.load();
        }

        @Cacheable(CACHE)
        public @Nullable Object readUnit(TimeUnit key) {
            return source.load();
        }

        @CachePut(cacheNames = CACHE, key = "#p0")
        public Object put(Object key, Object value) {
            return value;
        }

        @CacheEvict(CACHE)
        public void evict(Object key) {}
    }

    @Override
    Instance open(CacheManager manager) {
        var context = new AnnotationConfigApplicationContext();
        open.push(context);
        context.registerBean(
                ConcordCacheManager.class,
                () -> ConcordCacheManager.builder(manager).build());
        context.registerBean(ConcordCachePostProcessor.class);
        context.registerBean(Carts.class, source);
        context.refresh();
        var carts = context.getBean(Carts.class);
        return new Instance(carts::read, carts::put, carts::evict);
    }

    private Cache cacheOfLastInstance(String name) {
        var context = (AnnotationConfigApplicationContext) open.getFirst();
        return requireNonNull(context.getBean(ConcordCacheManager.class).getCache(name));
    }

    @Test
    void put_if_absent_replaces_a_load_of_a_changed_class() {
        source.row = new OldCart("tea");
        start().load("alice");
        rename("OldCart", "NewCart");

        assertThat(cacheOfLastInstance(CACHE).putIfAbsent("alice", "coffee")).isNull();

        assertThat(cacheOfLastInstance(CACHE).get("alice", String.class)).isEqualTo("coffee");
    }

    @Test
    void the_cache_default_drops_its_loads_and_leaves_room_for_other_data() {
        start();
        var cache = cacheOfLastInstance("default");

        IntStream.range(0, 30).forEach(key -> cache.get(key, () -> LARGE));
        assertThatThrownBy(() -> IntStream.range(100, 130).forEach(key -> cache.put(key, LARGE)))
                .hasMessageContaining("90 %");

        assertThat(cache.get(115, String.class)).isEqualTo(LARGE);
        assertThat(client.locks().tryAcquire("nightly")).isPresent();
    }
}
