package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.concord.cache.adapter.SkippedOperations;
import io.concord.embedded.ConcordTest;
import io.concord.jcache.api.UnsupportedKeyException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@ConcordTest
class UnsupportedKeysTest {
    private final EmbeddedManager embedded = new EmbeddedManager();

    @AfterEach
    void close() {
        embedded.close();
    }

    @ParameterizedTest
    @MethodSource("keys")
    void a_key_that_cannot_be_stored_is_never_cached(Object key, CacheSettings settings) {
        var cache = cache(settings);
        cache.put("alice", "tea");
        assertThat(cache.get("alice", String.class)).isEqualTo("tea");

        cache.put(key, "put");

        assertThat(cache.get(key)).isNull();
        assertThat(cache.retrieve(key).join()).isNull();
        assertThat(cache.get(key, () -> "first")).isEqualTo("first");
        assertThat(cache.retrieve(key, () -> CompletableFuture.completedFuture("second"))
                        .join())
                .isEqualTo("second");
        assertThat(cache.evictIfPresent(key)).isFalse();
        cache.evict(key);
        await().until(cache::getUnsupportedKeys, count -> count == 7);
        assertThat(cache.getNativeCache()).hasSize(1);
    }

    static Stream<Arguments> keys() {
        var defaults = CacheSettings.DEFAULTS;
        return Stream.of(
                Arguments.of(new Object(), defaults),
                Arguments.of(new Object(), defaults.withKeyPrefix("shop").withTags("prices")),
                Arguments.of(new Object(), defaults.withoutAwaitingWrites().withOnUnavailable(Fallback.MISS)),
                Arguments.of(Named.of("too long", "x".repeat(600_000)), defaults));
    }

    @Test
    void put_if_absent_fails_because_it_promises_an_entry() {
        var cache = cache(CacheSettings.DEFAULTS);

        assertThatExceptionOfType(UnsupportedKeyException.class)
                .isThrownBy(() -> cache.putIfAbsent(new Object(), "tea"));
    }

    @Test
    void the_log_names_the_setting_that_a_key_lacks() {
        var cache = cache(CacheSettings.DEFAULTS);

        try (var log = new LogLines(MethodCache.class)) {
            cache.evict(Fallback.MISS);

            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("concord.client.serial-filter=io.concord.spring.Fallback", "This call was an eviction");
        }
    }

    @Test
    void the_reason_is_logged_once_a_minute() {
        var now = new AtomicLong();
        var keys = new SkippedOperations(
                System.getLogger(MethodCache.class.getName()), "cache 'books': a call is not cached", now::get);

        try (var log = new LogLines(MethodCache.class)) {
            keys.record(new UnsupportedKeyException("first"));
            now.addAndGet(Duration.ofSeconds(59).toNanos());
            keys.record(new UnsupportedKeyException("second"));
            now.addAndGet(Duration.ofSeconds(1).toNanos());
            keys.record(new UnsupportedKeyException("third"));

            assertThat(log.lines())
                    .containsExactly(
                            "WARNING cache 'books': a call is not cached: first",
                            "WARNING cache 'books': a call is not cached: third");
        }
    }

    private ConcordSpringCache cache(CacheSettings settings) {
        var manager = ConcordCacheManager.builder(embedded.manager())
                .cacheDefaults(settings)
                .build();
        var cache = Objects.requireNonNull(manager.getConcordCache("unsupported"));
        cache.getNativeCache().clear();
        return cache;
    }
}
