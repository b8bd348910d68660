package io.concord.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.cache.annotation.CacheKey;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResult;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RefreshTest {
    private static final Map<String, String> SETTINGS = Map.of(
            "concord.client.values",
            "local",
            "concord.client.on-unavailable",
            "fail",
            "concord.client.caches.rates.refresh-after",
            "1m",
            "concord.client.timeout-millis",
            "60000");

    @Dependent
    static class Rates {
        @CacheResult(cacheName = "rates", exceptionCacheName = "rate-failures")
        @Nullable String get(@CacheKey String currency, Supplier<@Nullable String> load) {
            return load.get();
        }

        @CacheRemove(cacheName = "rates")
        void evict(String currency) {}
    }

    private static void withOldValue(Consumer<Rates> test) {
        try (var application = Applications.start(SETTINGS, Rates.class)) {
            var rates = application.select(Rates.class).get();
            rates.get("EUR", () -> "1.10");
            Applications.STORE.advance(Duration.ofMinutes(1));
            test.accept(rates);
        }
    }

    @Test
    void one_caller_loads_while_the_others_get_the_present_value() {
        withOldValue(rates -> {
            Supplier<String> otherCaller = () -> "after " + rates.get("EUR", () -> "needless");

            var refreshed = rates.get(
                    "EUR", () -> CompletableFuture.supplyAsync(otherCaller).join());

            assertThat(refreshed).isEqualTo("after 1.10");
            assertThat(rates.get("EUR", () -> "needless")).isEqualTo(refreshed);
        });
    }

    @Test
    void a_failure_is_not_cached_and_keeps_the_value_until_its_eviction() {
        withOldValue(rates -> {
            assertThatThrownBy(() -> rates.get("EUR", () -> {
                        throw new IllegalStateException("the bank is closed");
                    }))
                    .hasMessage("the bank is closed");

            assertThat(rates.get("EUR", () -> "needless")).isEqualTo("1.10");
            rates.evict("EUR");
            assertThat(rates.get("EUR", () -> "1.20")).isEqualTo("1.20");
        });
    }

    @Test
    void a_result_of_null_ends_the_present_value() {
        withOldValue(rates -> {
            assertThat(rates.get("EUR", () -> null)).isNull();

            assertThat(rates.get("EUR", () -> "1.20")).isEqualTo("1.20");
        });
    }
}
