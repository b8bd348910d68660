package io.concord.spring;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.Cacheable;
import reactor.core.publisher.Mono;

/** {@code verify} finds a wrong value, and never accuses a correct application. */
class VerifyTest {
    private static final Duration LASTING = Duration.ofSeconds(3);

    private final AtomicInteger row = new AtomicInteger(1);
    private final LocalInstances instances = new LocalInstances();
    private final LocalInstances.Instance instance = start(LocalInstances.LOCAL.withVerify(1));
    private final Shop shop = instance.beans().getBean(Shop.class);
    private final ConcordSpringCache cache = instance.cache("prices");
    private final LogLines log = new LogLines("io.concord.cache.ResultVerifier");

    @AfterEach
    void close() {
        log.close();
        instances.close();
    }

    /** Has no {@code equals}. */
    static final class Price {
        int cents;
        long readAt;

        Price(int cents, long readAt) {
            this.cents = cents;
            this.readAt = readAt;
        }
    }

    @CacheConfig(cacheNames = "prices")
    static class Shop {
        @Cacheable(key = "#p0", unless = "#result == null")
        public @Nullable Object plain(String key, Supplier<@Nullable Object> database) {
            return database.get();
        }

        @Cacheable(cacheNames = "secrets", key = "#p0")
        public Object secret(String key, Supplier<Object> database) {
            return database.get();
        }

        @Cacheable(key = "#p0", sync = true)
        public Object once(String key, Supplier<Object> database) {
            return database.get();
        }

        @Cacheable(key = "#p0")
        public CompletableFuture<Object> future(String key, Supplier<Object> database) {
            return completedFuture(database.get());
        }

        @Cacheable(key = "#p0", sync = true)
        public CompletableFuture<Object> futureOnce(String key, Supplier<Object> database) {
            return completedFuture(database.get());
        }

        @Cacheable(key = "#p0")
        public Mono<Object> mono(String key, Supplier<Object> database) {
            return Mono.fromSupplier(database);
        }
    }

    private LocalInstances.Instance start(CacheSettings settings) {
        return instances.start(builder -> builder.cacheDefaults(settings), Shop.class);
    }

    private Object read() {
        return new Price(row.get(), System.nanoTime());
    }

    private void twice(Runnable call) {
        call.run();
        instances.store.advance(LASTING);
        instance.cache("prices");
        call.run();
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "once", "future", "futureOnce", "mono"})
    void a_missing_eviction_is_logged_counted_and_mended(String method) {
        Runnable call = () -> Objects.requireNonNull(
                switch (method) {
                    case "plain" -> shop.plain("tea", this::read);
                    case "once" -> shop.once("tea", this::read);
                    case "future" -> shop.future("tea", this::read).join();
                    case "futureOnce" -> shop.futureOnce("tea", this::read).join();
                    default -> shop.mono("tea", this::read).block();
                });
        call.run();
        twice(call);
        assertThat(cache.getWrongHits()).isZero();

        row.set(2);
        twice(call);

        await().until(() -> cache.get("tea") == null);
        assertThat(cache.getWrongHits()).isOne();
        assertThat(log.lines())
                .anyMatch(line -> line.matches(
                        "WARNING cache 'prices'.*tea.*Shop." + method + " differs from it in result.cents\\. .*"));
    }

    @Test
    void a_caller_that_changes_its_result_is_found() {
        Runnable call = () -> ((Price) Objects.requireNonNull(shop.plain("tea", this::read))).cents *= 2;
        call.run();

        twice(call);

        await().until(() -> cache.getWrongHits() == 1);
    }

    @Test
    void a_deleted_row_is_found_and_a_database_that_is_down_is_not() {
        Stream.of("null", "thrown", "down").forEach(key -> shop.plain(key, this::read));

        twice(() -> {
            shop.plain("null", () -> null);
            assertThatThrownBy(() -> shop.plain("thrown", () -> {
                        throw new NoSuchElementException();
                    }))
                    .isInstanceOf(NoSuchElementException.class);
            assertThat(shop.plain("down", () -> {
                        throw new IllegalStateException(new IOException("no connection"));
                    }))
                    .isInstanceOf(Price.class);
        });

        await().until(() -> cache.getWrongHits() == 2);
        assertThat(cache.get("down")).isNotNull();
    }

    @Test
    void a_row_that_flips_with_late_evictions_is_no_report() {
        var writer = start(LocalInstances.LOCAL).cache("prices");
        shop.plain("tea", () -> true);

        twice(() -> {
            shop.plain("tea", () -> false);
            writer.evict("tea");
            shop.plain("tea", () -> true);
        });

        assertThat(log.lines()).isEmpty();
    }

    @Test
    void uncommitted_changes_are_no_report() {
        shop.plain("tea", () -> 1);

        twice(() -> instance.transactions().executeWithoutResult(status -> {
            shop.plain("tea", () -> 2);
            status.setRollbackOnly();
        }));
        assertThat(log.lines()).isEmpty();

        twice(() -> instance.transactions().executeWithoutResult(status -> shop.plain("tea", () -> 2)));
        await().until(() -> cache.getWrongHits() == 1);
    }

    @Test
    void a_correct_application_under_load_gets_no_report() {
        var writer = start(LocalInstances.LOCAL).cache("prices");
        var done = new AtomicBoolean();
        var reader = CompletableFuture.runAsync(() -> {
            while (!done.get()) {
                shop.plain("tea", this::read);
            }
        });

        for (int change = 0; change < 200; change++) {
            row.set(change % 2);
            writer.evict("tea");
            if (change % 20 == 0) {
                instances.store.advance(LASTING);
            }
        }
        done.set(true);
        reader.join();

        assertThat(cache.getWrongHits()).isZero();
    }

    @Test
    void a_private_cache_logs_no_key() {
        instance.cache("secrets");
        shop.secret("password", () -> "old iban");

        twice(() -> shop.secret("password", () -> "new iban"));

        await().until(() -> !log.lines().isEmpty());
        assertThat(log.lines().toString()).contains("Shop.secret").doesNotContain("password", "iban");
    }

    @Test
    void shared_values_are_verified_and_other_caches_are_not() {
        var shared = instances.start(builder -> builder.withCache("shared", CacheSettings.DEFAULTS.withVerify(1)));
        var caches = List.of(shared.cache("shared"), shared.cache("unverified"));
        caches.forEach(each -> each.get("tea", () -> 1));

        twice(() -> assertThat(caches).map(each -> each.get("tea", () -> 2)).containsExactly(2, 1));

        await().until(() -> caches.get(0).get("tea") == null);
        assertThat(caches.get(0).getWrongHits()).isOne();
    }

    @ParameterizedTest
    @ValueSource(doubles = {-0.1, 5, Double.NaN})
    void a_share_is_between_0_and_1(double share) {
        assertThatThrownBy(() -> CacheSettings.DEFAULTS.withVerify(share)).hasMessageContaining("from 0 to 1");
    }
}
