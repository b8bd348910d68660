package io.concord.jdbc.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.util.Objects;
import java.util.UUID;
import org.hibernate.Hibernate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Entities are cached without loading their lazy collections. */
@Tag("long")
class RedisEntitiesTest extends TwoInstances {
    @Override
    Instance.Setup setup(int number) {
        return new Instance.Setup(false, Instance.OnJpa.class, Products.class);
    }

    @ParameterizedTest
    @EnumSource
    void a_put_with_an_unloaded_collection_replaces_the_price(Provider provider) {
        var products = first(provider).bean(Products.class);
        var id = products.create(10).id;

        var updated = products.update(id, 20);

        assertThat(Hibernate.isInitialized(updated.reviews)).isFalse();
        assertThat(cached(provider, id).price).isEqualTo(20);
    }

    @ParameterizedTest
    @EnumSource
    void a_load_with_an_unloaded_collection_is_cached(Provider provider) {
        var products = first(provider).bean(Products.class);
        var id = products.create(10).id;
        first(provider).cache().evict(id);

        await().untilAsserted(() -> {
            products.find(id);
            assertThat(first(provider).cache().get(id)).isNotNull();
        });

        assertThat(cached(provider, id).price).isEqualTo(10);
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_JDK", "CONCORD"})
    void a_copy_has_a_loaded_collection_and_refuses_to_read_an_unloaded_one(Provider provider) {
        var products = first(provider).bean(Products.class);
        var id = products.create(10).id;
        assertThat(cached(provider, id).reviews).containsExactly("strong");

        products.update(id, 20);

        assertThatThrownBy(cached(provider, id).reviews::size).isInstanceOf(RuntimeException.class);
    }

    private Products.Product cached(Provider provider, UUID id) {
        return Objects.requireNonNull(second(provider).cache().get(id, Products.Product.class), "not cached");
    }
}
