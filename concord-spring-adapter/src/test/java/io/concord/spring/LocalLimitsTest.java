package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;
import org.springframework.util.unit.DataSize;

/** Local values obey their weight, their time to live and their tags. */
class LocalLimitsTest {
    private static final CacheSettings MEGABYTE = LocalInstances.LOCAL.withMaxSize(DataSize.ofMegabytes(1));

    private final LocalInstances instances = new LocalInstances();

    @AfterEach
    void close() {
        instances.close();
    }

    record Document(String name, Map<String, List<byte[]>> parts) {}

    private static long kept(Cache cache) {
        return IntStream.range(0, 100).filter(key -> cache.get(key) != null).count();
    }

    @Test
    void max_size_limits_the_estimated_bytes() {
        var cache = instances.start(builder -> builder.cacheDefaults(MEGABYTE)).cache("documents");

        for (int key = 0; key < 100; key++) {
            cache.get(
                    key,
                    () -> new Document(
                            "a".repeat(50_000), Map.of("body", Collections.singletonList(new byte[50_000]))));
        }

        assertThat(kept(cache)).isEqualTo(10);
    }

    @Test
    void max_size_includes_the_bytes_of_the_entry_itself() {
        var settings = LocalInstances.LOCAL.withMaxSize(DataSize.ofKilobytes(8));
        var cache = instances.start(builder -> builder.cacheDefaults(settings)).cache("stock");

        IntStream.range(0, 100).forEach(key -> cache.get(key, () -> 5L));

        assertThat(kept(cache)).isBetween(35L, 45L);
    }

    @Test
    void a_weigher_replaces_the_estimate_and_one_heavy_value_displaces_nothing() {
        var settings = LocalInstances.LOCAL.withMaxSize(DataSize.ofBytes(20));
        var cache = instances
                .start(builder ->
                        builder.cacheDefaults(settings).weigher("pages:*", (Integer key, String page) -> page.length()))
                .cache("pages:acme");
        IntStream.range(0, 50).forEach(key -> cache.put(key, "four"));
        assertThat(kept(cache)).isEqualTo(5);

        cache.put(49, "x".repeat(21));
        assertThat(cache.get(49)).isNull();
        assertThat(kept(cache)).isEqualTo(4);

        cache.clear();
        cache.put(0, "x".repeat(19));
        cache.put(1, null);
        assertThat(kept(cache)).isEqualTo(2);
    }

    @Test
    void a_weigher_that_fails_leaves_no_old_value_and_fails_no_load() {
        UnaryOperator<ConcordCacheManagerBuilder> settings =
                builder -> builder.cacheDefaults(MEGABYTE).weigher("stock", (String key, Integer count) -> count);
        var one = instances.start(settings).cache("stock");
        var other = instances.start(settings).cache("stock");
        other.put("tea", 1);

        assertThatThrownBy(() -> one.put("tea", -1)).hasMessageContaining("must not be negative");

        assertThat(other.get("tea", () -> -1)).isEqualTo(-1);
        assertThat(other.getUnstoredResults()).isOne();
    }

    @Test
    void the_time_of_an_embedded_store_expires_the_values_of_a_client_at_its_endpoint() {
        var settings = LocalInstances.LOCAL.withTimeToLive(Duration.ofHours(1));
        var cache = instances.start(builder -> builder.cacheDefaults(settings)).cache("offers");
        cache.put("alice", 1);

        instances.store.advance(Duration.ofMinutes(59));
        assertThat(cache.get("alice")).isNotNull();
        instances.store.advance(Duration.ofMinutes(1));
        assertThat(cache.get("alice")).isNull();
    }

    @Test
    void the_eviction_of_a_tag_counts_the_values_of_its_instance() {
        var instance = instances.start();
        instance.cache("products").putTagged(1, "tea", Set.of("shop:7"));
        instance.cache("prices").putTagged(1, 5, Set.of("shop:7"));
        instance.cache("prices").putTagged(2, 6, Set.of("shop:8"));

        assertThat(instance.manager().invalidateTag("shop:7")).isEqualTo(2);
    }
}
