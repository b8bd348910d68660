package io.concord.jdbc;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** One instance of an application whose caches follow the database. */
record Instance(ConfigurableApplicationContext context) implements AutoCloseable {
    @EnableCaching
    @Profile("!worker")
    static class Caching {}

    // Spring Boot 3 would set these libraries up for all tests.
    @EnableAutoConfiguration(
            excludeName = {
                "org.springframework.boot.autoconfigure.flyway.FlywayAutoConfiguration",
                "org.springframework.boot.autoconfigure.liquibase.LiquibaseAutoConfiguration",
                "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
                "org.springframework.boot.autoconfigure.jooq.JooqAutoConfiguration"
            })
    @Import({Caching.class, Methods.class})
    static class Application {}

    /** Each method runs the load that it is given. */
    static class Methods {
        @Cacheable(cacheNames = "plain", key = "#key")
        public Object plain(String key, Supplier<?> load) {
            return load.get();
        }

        @Cacheable(cacheNames = "synced", key = "#key", sync = true)
        public Object synced(String key, Supplier<?> load) {
            return load.get();
        }

        @Cacheable(cacheNames = "futures", key = "#key")
        public CompletableFuture<Object> future(String key, Supplier<CompletableFuture<Object>> load) {
            return load.get();
        }

        @Cacheable(cacheNames = "synced-futures", key = "#key", sync = true)
        public CompletableFuture<Object> syncedFuture(String key, Supplier<CompletableFuture<Object>> load) {
            return load.get();
        }

        @Cacheable(cacheNames = "unfollowed", key = "#key")
        public Object unfollowed(String key, Supplier<?> load) {
            return load.get();
        }
    }

    /** The ways in which an application can load. */
    enum Style {
        PLAIN,
        SYNCED,
        FUTURE,
        SYNCED_FUTURE,
        LOADER
    }

    static List<String> settings(EmbeddedConcord store, String url, String tables) {
        return List.of(
                "concord.client.endpoints=" + store.endpoint(),
                "concord.client.token=" + store.token(),
                "concord.cache.defaults.follow-database=true",
                "concord.cache.caches.unfollowed.follow-database=false",
                "concord.cache.caches.unfollowed.values=local",
                "concord.database.tables=" + tables,
                "spring.datasource.url=" + url,
                "spring.main.banner-mode=off");
    }

    /** @param more overrides the settings */
    static Instance start(List<String> settings, List<Class<?>> beans, String... more) {
        var all = new HashMap<String, Object>();
        Stream.concat(settings.stream(), Stream.of(more))
                .map(line -> line.split("=", 2))
                .forEach(pair -> all.put(pair[0], pair[1]));
        return new Instance(new SpringApplicationBuilder(Application.class)
                .sources(beans.toArray(Class<?>[]::new))
                .web(WebApplicationType.NONE)
                .logStartupInfo(false)
                .properties(all)
                .run());
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    JdbcTemplate sql() {
        return bean(JdbcTemplate.class);
    }

    void inTransaction(Consumer<TransactionStatus> work) {
        bean(TransactionTemplate.class).executeWithoutResult(work);
    }

    Object call(Style style, String key, Supplier<?> load) {
        var methods = bean(Methods.class);
        return switch (style) {
            case PLAIN -> methods.plain(key, load);
            case SYNCED -> methods.synced(key, load);
            case FUTURE ->
                methods.future(key, () -> completedFuture(load.get())).join();
            case SYNCED_FUTURE ->
                methods.syncedFuture(key, () -> completedFuture(load.get())).join();
            case LOADER -> Objects.requireNonNull(cache("direct").get(key, load::get));
        };
    }

    Cache cache(String name) {
        return Objects.requireNonNull(bean(CacheManager.class).getCache(name));
    }

    Supplier<Object> loadOf(String query) {
        return () -> sql().queryForList(query, String.class).toString();
    }

    Object ask(String query) {
        return call(Style.PLAIN, query, loadOf(query));
    }

    boolean hits(Style style, String key, Supplier<?> load) {
        var hasRun = new AtomicBoolean();
        call(style, key, () -> {
            hasRun.set(true);
            return load.get();
        });
        return !hasRun.get();
    }

    boolean hits(String query) {
        return hits(Style.PLAIN, query, loadOf(query));
    }

    /** Repeats a call until it is a hit. */
    void fill(Style style, String key, Supplier<?> load) {
        await().atMost(Duration.ofSeconds(30))
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(10))
                .until(() -> hits(style, key, load));
    }

    void fill(String query) {
        fill(Style.PLAIN, query, loadOf(query));
    }

    /** Asserts that a load is not cached, at a time when others are. */
    void assertNeverHits(Style style, String key, Supplier<?> load) {
        fill(style, UUID.randomUUID().toString(), loadOf("select 1"));
        for (int call = 0; call < 3; call++) {
            assertThat(hits(style, key, load)).as(key).isFalse();
        }
    }

    @Override
    public void close() {
        context.close();
    }
}
