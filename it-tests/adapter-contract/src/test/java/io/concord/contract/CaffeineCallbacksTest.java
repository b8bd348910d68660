package io.concord.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.github.benmanes.caffeine.cache.stats.StatsCounter;
import io.concord.caffeine.ConcordCaffeine;
import io.concord.embedded.EmbeddedConcord;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The code that an application gives to Caffeine's builder runs where Caffeine would run it, and under no lock of the cache. */
class CaffeineCallbacksTest {
    private static final ThreadLocal<@Nullable String> TENANT = new ThreadLocal<>();
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final ConcordCaffeine first = instance();
    private final ConcordCaffeine second = instance();
    private final AtomicReference<Runnable> inNextCallback = new AtomicReference<>(() -> {});

    enum Callback {
        EXPIRY,
        WEIGHER
    }

    private ConcordCaffeine instance() {
        var settings = new Properties();
        settings.put("concord.client.endpoints", store.address());
        return ConcordCaffeine.create(settings);
    }

    @AfterEach
    void stop() {
        try (store;
                first;
                second) {
            TENANT.remove();
        }
    }

    private <T> T calledBack(T result) {
        inNextCallback.getAndSet(() -> {}).run();
        return result;
    }

    private Cache<String, String> cacheWith(Callback callback) {
        var builder = first.newBuilder("prices");
        if (callback == Callback.EXPIRY) {
            builder.expireAfter(Expiry.writing((key, value) -> calledBack(Duration.ofHours(1))));
        } else {
            builder.maximumWeight(100).weigher((key, value) -> calledBack(1));
        }
        Cache<String, String> cache = builder.build();
        cache.put("tea", "old");
        return cache;
    }

    /** Lets the next callback wait for a call on another thread. The result is "blocked" if that call does not end. */
    private CompletableFuture<String> callDuringNextCallback(Supplier<@Nullable String> call) {
        var result = new CompletableFuture<String>();
        inNextCallback.set(
                () -> result.completeAsync(() -> String.valueOf(call.get()), task -> new Thread(task).start())
                        .completeOnTimeout("blocked", PATIENCE.toSeconds(), TimeUnit.SECONDS)
                        .join());
        return result;
    }

    @ParameterizedTest
    @EnumSource
    void a_read_during_a_put_gets_the_present_value_at_once(Callback callback) {
        var cache = cacheWith(callback);
        var read = callDuringNextCallback(() -> cache.getIfPresent("tea"));

        cache.put("tea", "new");

        assertThat(read).isCompletedWithValue("old");
        assertThat(cache.getIfPresent("tea")).isEqualTo("new");
    }

    @ParameterizedTest
    @EnumSource
    void the_callbacks_of_two_puts_can_read_the_key_of_each_other(Callback callback) {
        var cache = cacheWith(callback);
        var inner = new AtomicReference<@Nullable String>();
        var otherPut = callDuringNextCallback(() -> {
            inNextCallback.set(() -> inner.set(cache.getIfPresent("tea")));
            cache.put("coffee", "new");
            return inner.get();
        });

        cache.put("tea", "new");

        assertThat(otherPut).isCompletedWithValue("old");
        assertThat(cache.getIfPresent("coffee")).isEqualTo("new");
    }

    @ParameterizedTest
    @EnumSource
    void an_eviction_during_a_put_removes_the_present_value(Callback callback) {
        Cache<String, String> other = second.newBuilder("prices").build();
        other.invalidate("unused");
        var cache = cacheWith(callback);
        var read = callDuringNextCallback(() -> {
            other.invalidate("tea");
            return cache.getIfPresent("tea");
        });

        cache.put("tea", "new");

        assertThat(read).isCompletedWithValue("null");
    }

    @Test
    void a_refresh_during_a_put_does_not_bring_back_the_replaced_value() {
        LoadingCache<String, String> cache = first.newBuilder("prices")
                .executor(Runnable::run)
                .expireAfter(Expiry.writing((key, value) -> calledBack(Duration.ofHours(1))))
                .build(new CacheLoader<>() {
                    @Override
                    public String load(String key) {
                        return "new";
                    }

                    @Override
                    public String reload(String key, String present) {
                        return present;
                    }
                });
        cache.put("tea", "old");
        var refresh = callDuringNextCallback(() -> cache.refresh("tea").join());

        cache.put("tea", "new");

        assertThat(refresh).isCompletedWithValue("new");
        assertThat(cache.get("tea")).isEqualTo("new");
    }

    @Test
    void a_counter_of_evictions_blocks_no_other_caller() {
        var counter = (StatsCounter) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StatsCounter.class},
                (self, method, arguments) -> method.getName().equals("recordEviction") ? calledBack(true) : null);
        Cache<String, String> cache = first.newBuilder("prices")
                .maximumSize(1)
                .recordStats(() -> counter)
                .build();
        cache.put("tea", "old");
        var size = callDuringNextCallback(() -> "size " + cache.estimatedSize());

        cache.put("coffee", "new");

        assertThat(size).isCompletedWithValue("size 1");
    }

    @Test
    void each_of_two_overlapping_refreshes_gets_the_tenant_of_its_caller() {
        Executor withTenant = task -> {
            var tenant = TENANT.get();
            new Thread(() -> {
                        TENANT.set(tenant);
                        task.run();
                    })
                    .start();
        };
        var mayEnd = new CompletableFuture<Boolean>().completeOnTimeout(false, PATIENCE.toSeconds(), TimeUnit.SECONDS);
        LoadingCache<String, String> cache = first.newBuilder("rows")
                .executor(withTenant)
                .build(key -> {
                    mayEnd.join();
                    return "row of " + TENANT.get();
                });
        TENANT.set("acme");

        var earlier = cache.refresh("acme/1");
        var later = cache.refresh("acme/1");
        mayEnd.complete(true);

        await().atMost(PATIENCE).until(() -> earlier.isDone() && later.isDone());
        assertThat(later).isCompletedWithValue("row of acme");
        assertThat(cache.get("acme/1")).isEqualTo("row of acme");
    }
}
