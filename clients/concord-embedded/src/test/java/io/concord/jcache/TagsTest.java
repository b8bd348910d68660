package io.concord.jcache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.ConcordCaches;
import io.concord.settings.NearSettings;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import javax.cache.CacheManager;
import javax.cache.configuration.FactoryBuilder;
import javax.cache.configuration.MutableCacheEntryListenerConfiguration;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.event.CacheEntryRemovedListener;
import javax.cache.expiry.AccessedExpiryPolicy;
import javax.cache.expiry.ExpiryPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Eviction by tag across several caches. */
@ConcordTest
class TagsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final SharedStore shared;
    private final CacheManager manager;
    private final ConcordCache<String, String> products;
    private final ConcordCache<String, String> prices;

    TagsTest(EmbeddedConcord store) {
        shared = new SharedStore(store);
        manager = shared.manager();
        products = cache(manager, "products");
        prices = cache(manager, "prices");
    }

    @AfterEach
    void close() {
        shared.close();
    }

    private static MutableConfiguration<String, String> strings() {
        return new MutableConfiguration<String, String>().setTypes(String.class, String.class);
    }

    private static ConcordCache<String, String> cache(CacheManager manager, String name) {
        return cache(manager, name, strings());
    }

    @SuppressWarnings("unchecked")
    private static ConcordCache<String, String> cache(
            CacheManager manager, String name, MutableConfiguration<String, String> configuration) {
        return manager.createCache(name, configuration).unwrap(ConcordCache.class);
    }

    private static ConcordCaches caches(CacheManager manager) {
        return manager.unwrap(ConcordCaches.class);
    }

    private static <T> T got(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(10, TimeUnit.SECONDS);
    }

    @Test
    void evict_tag_removes_the_tagged_entries_of_all_caches_and_no_others() {
        products.putTagged("7", "lamp", Set.of("shop", "product:7"));
        products.putTagged("8", "chair", Set.of("shop"));
        products.putTagged("9", "desk", Set.of("shop:other"));
        products.put("10", "bed");
        prices.putTagged("7", "9.99", Set.of("product:7", "shop"));

        assertThat(caches(manager).evictTag("product:7")).isEqualTo(2);
        assertThat(products.get("7")).isNull();
        assertThat(prices.get("7")).isNull();
        assertThat(caches(manager).evictTag("product:7")).isZero();
        assertThat(caches(manager).evictTag("shop")).isEqualTo(1);
        assertThat(products.get("9")).isEqualTo("desk");
        assertThat(products.get("10")).isEqualTo("bed");
    }

    @Test
    void every_kind_of_write_replaces_the_tags_of_an_entry() {
        products.putTagged("7", "lamp", Set.of("old"));
        products.putTagged("7", "lamp", Set.of("new"));
        products.putTagged("8", "chair", Set.of("new"));
        products.put("8", "chair");
        products.putTagged("9", "desk", Set.of("new"));
        products.replace("9", "table");
        products.putTagged("10", "bed", Set.of("new"));
        products.invoke("10", (entry, arguments) -> {
            entry.setValue("sofa");
            return "";
        });

        assertThat(caches(manager).evictTag("old")).isZero();
        assertThat(caches(manager).evictTag("new")).isEqualTo(1);
        assertThat(products.get("7")).isNull();
    }

    @Test
    void put_if_absent_tagged_changes_neither_value_nor_tags_of_an_existing_entry() {
        assertThat(products.putIfAbsentTagged("7", "lamp", Set.of("shop"))).isTrue();
        assertThat(products.putIfAbsentTagged("7", "torch", Set.of("other"))).isFalse();

        assertThat(caches(manager).evictTag("other")).isZero();
        assertThat(products.get("7")).isEqualTo("lamp");
        assertThat(caches(manager).evictTag("shop")).isEqualTo(1);
    }

    @Test
    void asynchronous_operations_with_tags_have_the_same_effect() throws Exception {
        got(products.putTaggedAsync("7", "lamp", Set.of("shop")));
        assertThat(got(products.putIfAbsentTaggedAsync("8", "chair", Set.of("shop"))))
                .isTrue();

        assertThat(got(caches(manager).evictTagAsync("shop"))).isEqualTo(2);
        assertThat(products.get("7")).isNull();
    }

    /** With a custom policy, the client decides about each write. */
    @Test
    void a_custom_expiry_policy_does_not_remove_the_tags() {
        var rooms = cache(manager, "rooms", strings().setExpiryPolicyFactory(OwnPolicy::new));
        rooms.putTagged("1", "red", Set.of("hotel"));
        rooms.putIfAbsentTagged("2", "blue", Set.of("hotel"));

        assertThat(caches(manager).evictTag("hotel")).isEqualTo(2);
    }

    private static final class OwnPolicy implements ExpiryPolicy {
        @Override
        public javax.cache.expiry.Duration getExpiryForCreation() {
            return javax.cache.expiry.Duration.ONE_HOUR;
        }

        @Override
        public javax.cache.expiry.Duration getExpiryForAccess() {
            return javax.cache.expiry.Duration.ONE_HOUR;
        }

        @Override
        public javax.cache.expiry.Duration getExpiryForUpdate() {
            return javax.cache.expiry.Duration.ONE_HOUR;
        }
    }

    @Test
    void a_read_keeps_the_tags_even_if_it_extends_the_ttl() {
        var policy = AccessedExpiryPolicy.factoryOf(javax.cache.expiry.Duration.ONE_HOUR);
        var rooms = cache(manager, "rooms", strings().setExpiryPolicyFactory(policy));
        rooms.putTagged("1", "red", Set.of("hotel"));
        shared.pass(TimeUnit.MINUTES.toMillis(40));
        rooms.get("1");
        shared.pass(TimeUnit.MINUTES.toMillis(40));

        assertThat(caches(manager).evictTag("hotel")).isEqualTo(1);
        assertThat(rooms.get("1")).isNull();
    }

    @Test
    void too_many_and_too_long_tags_are_refused_and_nothing_is_stored() {
        var many = Set.copyOf(IntStream.range(0, 9).mapToObj(Integer::toString).toList());

        assertThatExceptionOfType(IllegalArgumentException.class)
                .isThrownBy(() -> products.putTagged("7", "lamp", many))
                .withMessage("entry has 9 tags; the limit is 8");
        assertThatExceptionOfType(IllegalArgumentException.class)
                .isThrownBy(() -> products.putTaggedAsync("7", "lamp", Set.of("x".repeat(129))));
        assertThatExceptionOfType(IllegalArgumentException.class)
                .isThrownBy(() -> caches(manager).evictTag(""));
        assertThat(products.containsKey("7")).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void entries_that_this_jvm_evicts_are_gone_at_once(NearSettings.Mode mode) {
        var ours = shared.manager(mode);
        var near = cache(ours, "products");
        for (var i = 0; i < 50; i++) {
            near.put("7", "lamp");
            near.get("7");
            // Another JVM adds the tag. The near cache may not know that yet when the tag is evicted.
            products.putTagged("7", "lamp", Set.of("shop"));

            assertThat(caches(ours).evictTag("shop")).isEqualTo(1);
            assertThat(near.get("7")).isNull();
        }
    }

    @ParameterizedTest
    @EnumSource
    void entries_that_another_jvm_evicts_are_gone_soon(NearSettings.Mode mode) {
        var near = cache(shared.manager(mode), "products");
        products.putTagged("7", "lamp", Set.of("shop"));
        assertThat(near.get("7")).isEqualTo("lamp");

        caches(manager).evictTag("shop");

        await().atMost(TIMEOUT).until(() -> near.get("7") == null);
    }

    @Test
    void listeners_of_every_jvm_receive_the_removals() {
        List<String> heard = new CopyOnWriteArrayList<>();
        CacheEntryRemovedListener<String, String> listener =
                events -> events.forEach(event -> heard.add(event.getKey() + " " + event.getOldValue()));
        cache(shared.manager(), "products")
                .registerCacheEntryListener(new MutableCacheEntryListenerConfiguration<>(
                        new FactoryBuilder.SingletonFactory<>(listener), null, true, true));
        products.putTagged("7", "lamp", Set.of("shop"));
        products.putTagged("8", "chair", Set.of("shop"));

        caches(manager).evictTag("shop");

        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(heard).containsExactly("7 lamp", "8 chair"));
    }
}
