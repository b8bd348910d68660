package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.client.Concord;
import io.concord.embedded.EmbeddedConcord;
import io.concord.spring.CacheSettings;
import io.concord.spring.ConcordCacheManager;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ContextRefreshedEvent;

/** Spring stops a context before a checkpoint, and starts it after the restore. */
@Tag("wide")
class CheckpointTest {
    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final CountingRelay relay;

    CheckpointTest() throws IOException {
        relay = new CountingRelay(store);
    }

    @AfterEach
    void close() throws IOException {
        relay.close();
        store.close();
    }

    private ApplicationContextRunner at(String endpoint, String... settings) {
        return Applications.withCaching()
                .withPropertyValues(settings)
                .withPropertyValues(
                        "concord.client.endpoints=" + endpoint,
                        "concord.client.token=" + store.token(),
                        "concord.client.timeout-millis=30000",
                        "spring.cache.cache-names=prices");
    }

    private static Cache prices(ApplicationContext context) {
        return Objects.requireNonNull(context.getBean(CacheManager.class).getCache("prices"));
    }

    private void stop(ConfigurableApplicationContext context) {
        assertThat(relay.open).isNotEmpty();
        context.stop();
        await().until(relay.open::isEmpty);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "concord.cache.defaults.values=local",
                "concord.cache.defaults.values=shared",
                "concord.client.near-cache=coherent",
                "concord.client.near-cache=bounded",
                "spring.cache.type=jcache"
            })
    void a_cache_has_no_socket_while_stopped_and_no_stale_value_afterwards(String setting) {
        at(store.endpoint(), setting)
                .run(other -> at(relay.endpoint(), setting).run(context -> {
                    prices(context).get("coffee", () -> "unchanged");
                    for (var price : List.of(1, 2, 3)) {
                        assertThat(prices(context).get("tea", () -> price)).isEqualTo(price);
                        assertThat(prices(context).get("tea", () -> 0)).isEqualTo(price);

                        stop(context);
                        prices(other).evict("tea");
                        context.start();
                    }
                    assertThat(prices(context).get("coffee", () -> "lost")).isEqualTo("unchanged");
                }));
    }

    @Test
    void the_watch_of_a_java_client_gets_the_changes_that_it_has_missed() {
        at(relay.endpoint()).run(context -> {
            var keys = new CopyOnWriteArrayList<String>();
            context.getBean(Concord.class).entries().observe("shops/", entries -> keys.addAll(entries.keySet()));

            stop(context);
            store.connect().entries().put("shops/north", "open");
            context.start();

            await().until(() -> keys.contains("shops/north"));
        });
    }

    @Test
    void an_imported_configuration_gets_the_changes_that_it_has_missed() {
        try (var shop = new ConfiguredShop(store);
                var context = shop.start(
                        ConcordConnectionAutoConfiguration.class,
                        "concord.client.endpoints=" + relay.endpoint(),
                        "concord.client.token=" + store.token())) {
            stop(context);
            shop.put("greeting", "hello");
            context.start();

            await().until(() -> context.getEnvironment().containsProperty("greeting"));
        }
    }

    @Test
    void plain_spring_sends_its_last_writes_and_closes_its_sockets() {
        var settings = new Properties();
        settings.putAll(Map.of("concord.client.endpoints", relay.endpoint(), "concord.client.token", store.token()));
        var builder = ConcordCacheManager.builder(null, settings)
                .cacheDefaults(CacheSettings.DEFAULTS.withoutAwaitingWrites());
        new ApplicationContextRunner()
                .withBean(ConcordCacheManager.class, builder::build)
                .run(context -> {
                    prices(context).get("tea");
                    IntStream.rangeClosed(1, 20)
                            .forEach(price -> prices(context).put("tea", price));

                    stop(context);

                    at(store.endpoint())
                            .run(other -> assertThat(prices(other).get("tea", Integer.class))
                                    .isEqualTo(20));
                });
    }

    @Test
    void a_listener_of_the_shutdown_can_use_the_client_of_a_stopped_context() {
        at(relay.endpoint()).run(context -> {
            var entries = context.getBean(Concord.class).entries();
            context.stop();
            context.addApplicationListener(closed -> entries.put("shops/north", "closed"));
        });

        assertThat(store.connect().entries().get("shops/north")).isPresent();
    }

    record Farewell(CacheManager caches) implements DisposableBean {
        @Override
        public void destroy() {
            Objects.requireNonNull(caches.getCache("prices")).evict("tea");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"running", "stopped", "failed"})
    void an_eviction_at_shutdown_arrives(String state) {
        var local = "concord.cache.defaults.values=local";
        at(store.endpoint(), local).run(other -> {
            prices(other).get("tea", () -> 1);

            at(relay.endpoint(), local)
                    .withBean(Farewell.class)
                    .withInitializer(context -> context.addApplicationListener(event -> {
                        if (event instanceof ContextRefreshedEvent && state.equals("failed")) {
                            throw new IllegalStateException("the start fails");
                        }
                    }))
                    .run(context -> {
                        if (state.equals("stopped")) {
                            context.stop();
                        }
                    });

            assertThat(prices(other).get("tea")).isNull();
        });
    }
}
