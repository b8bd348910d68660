package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.spring.LocalInstances.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.cache.Cache;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;

/** An instance loses a local value only if its key has changed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NeedlessLoadsTest {
    private final LocalInstances instances = new LocalInstances();
    private final Instance one = instances.start(builder -> builder, Rates.class);
    private final Instance other = instances.start(builder -> builder, Rates.class);
    private final Cache here = one.cache("rates");
    private final Cache there = other.cache("rates");
    private final Rates rates = one.beans().getBean(Rates.class);

    static class Rates {
        @CachePut(cacheNames = "rates", key = "#p0")
        public List<Integer> put(String currency, int rate) {
            return List.of(rate);
        }

        @Cacheable(cacheNames = "rates", key = "#p0", unless = "#result == null or #result.isEmpty()")
        @CachePut(cacheNames = "rates", key = "#p0", condition = "#p1")
        public String find(String currency, boolean refresh, String result) {
            return result;
        }

        @Cacheable(
                cacheNames = {"rates", "archive"},
                key = "#p0")
        @CachePut(cacheNames = "rates", key = "#p0")
        public String findAndPut(String currency) {
            return "new";
        }
    }

    @AfterAll
    void close() {
        instances.close();
    }

    @Test
    void a_put_spares_a_loaded_value_only_if_it_is_equal() {
        there.get("EUR", () -> List.of(1));
        there.get("USD", () -> List.of(1));
        there.get("JPY", () -> List.of(1));

        rates.put("EUR", 1);
        rates.put("USD", 2);
        rates.put("JPY", 2);
        rates.put("JPY", 1);

        assertThat(there.get("EUR")).isNotNull();
        assertThat(there.get("USD")).isNull();
        assertThat(there.get("JPY"))
                .as("puts can arrive in another order than their commits")
                .isNull();
    }

    @Test
    void a_key_is_absent_after_the_different_put_of_another_instance() {
        there.get("PLN", () -> List.of(1));
        rates.put("PLN", 2);

        assertThat(there.putIfAbsent("PLN", "own")).isNull();

        assertThat(there.get("PLN", String.class)).isEqualTo("own");
    }

    @Test
    void a_put_evicts_a_loaded_value_that_a_caller_has_changed() {
        var loaded = new ArrayList<>(List.of(1));
        there.get("CHF", () -> loaded);
        loaded.add(2);

        rates.put("CHF", 1);

        assertThat(there.get("CHF")).isNull();
    }

    @Test
    void a_load_is_stored_only_if_the_put_that_has_passed_it_is_equal() {
        there.get("SEK", () -> rates.put("SEK", 1));
        there.get("NOK", () -> List.of(rates.put("NOK", 2).size()));

        assertThat(there.get("SEK")).isNotNull();
        assertThat(there.get("NOK")).isNull();
    }

    @Test
    void the_load_of_a_method_that_can_put_evicts_nothing_even_if_each_result_differs() {
        there.get("GBP", UUID::randomUUID);

        rates.find("GBP", false, UUID.randomUUID().toString());

        assertThat(List.of(here, there)).allMatch(cache -> cache.get("GBP") != null);
    }

    @Test
    void the_put_of_such_a_method_evicts_even_if_it_follows_a_miss() {
        var currencies = List.of("loaded too", "refused by unless", "hit in the archive");
        currencies.forEach(currency -> there.get(currency, () -> "old"));
        one.cache("archive").put("hit in the archive", "old");

        rates.find("loaded too", true, "new");
        rates.find("refused by unless", true, "");
        rates.findAndPut("hit in the archive");

        assertThat(currencies).allMatch(currency -> there.get(currency) == null);
    }

    @Test
    void a_long_transaction_stores_all_loads_but_those_of_evicted_keys() {
        one.transactions().executeWithoutResult(status -> {
            CompletableFuture.runAsync(() -> other.transactions()
                            .executeWithoutResult(
                                    writing -> IntStream.range(300, 2_300).forEach(there::evict)))
                    .join();
            IntStream.range(0, 600).forEach(id -> here.get(id, () -> "from the snapshot"));
        });

        assertThat(IntStream.range(0, 600)).allMatch(id -> (here.get(id) != null) == (id < 300));
    }
}
