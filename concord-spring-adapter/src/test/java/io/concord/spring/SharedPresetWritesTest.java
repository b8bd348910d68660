package io.concord.spring;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.embedded.ConcordTest;
import jakarta.persistence.Entity;
import java.io.Serializable;
import java.util.Properties;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.cache.Cache;
import org.springframework.transaction.support.TransactionTemplate;

/** With {@code preset=shared}, delayed and refused writes act as with Redis. */
@ConcordTest
class SharedPresetWritesTest {
    private static final int OPERATIONS_MAX = 10;

    private final ConcordCacheManager manager = manager();
    private final Cache cache = requireNonNull(manager.getCache("orders"));
    private final TransactionTemplate transaction = new TransactionTemplate(new EmptyTransactions());

    @Entity
    static final class Order implements Serializable {
        private static final long serialVersionUID = 1;

        int version;
    }

    private static ConcordCacheManager manager() {
        var properties = new Properties();
        properties.setProperty("concord.client.serial-filter", Order.class.getName());
        properties.setProperty("concord.client.timeout-millis", "30000");
        properties.setProperty("concord.client.operations-max", "" + OPERATIONS_MAX);
        return ConcordCacheManager.builder(null, properties)
                .cacheDefaults(CacheSettings.DEFAULTS.with("preset", "shared").withoutNullValues())
                .transactionAware()
                .build();
    }

    @AfterEach
    void close() {
        manager.destroy();
    }

    @Test
    void a_delayed_put_stores_an_entity_with_the_version_of_its_commit() {
        var order = new Order();

        transaction.executeWithoutResult(status -> {
            cache.put("alice", order);
            order.version++;
        });

        assertThat(cache.get("alice", Order.class)).hasFieldOrPropertyWithValue("version", 1);
    }

    @Test
    void a_transaction_can_delay_more_puts_than_the_connection_queues() {
        int puts = 30 * OPERATIONS_MAX;
        cache.put(0, "ordered");

        transaction.executeWithoutResult(status -> IntStream.range(0, puts).forEach(key -> cache.put(key, "paid")));

        assertThat((Iterable<?>) cache.getNativeCache()).hasSize(puts);
    }

    @Test
    void a_delayed_put_that_cannot_be_stored_throws_and_spares_the_others() {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    cache.put("alice", Thread.currentThread());
                    cache.put("bob", "paid");
                }))
                .hasMessageContaining("Thread");

        assertThat(cache.get("bob", String.class)).isEqualTo("paid");
    }

    @Test
    void a_null_that_is_not_allowed_leaves_the_earlier_put() {
        cache.put("alice", "paid");

        assertThatThrownBy(() -> cache.put("alice", null)).isInstanceOf(IllegalArgumentException.class);

        assertThat(cache.putIfAbsent("alice", null)).returns("paid", Cache.ValueWrapper::get);
    }
}
