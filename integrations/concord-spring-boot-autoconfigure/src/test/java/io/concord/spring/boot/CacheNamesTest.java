package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.spring.ConcordCacheManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.PropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

/** A setting reaches the cache that a person means, or the start says why not. */
@Tag("boot-3")
class CacheNamesTest {
    private final Log log = new Log();

    @AfterEach
    void close() {
        log.close();
    }

    private static ApplicationContextRunner with(PropertySourceLoader format, String file) {
        return Applications.withCaching().withInitializer(context -> {
            try {
                format.load("file", new ByteArrayResource(file.getBytes(StandardCharsets.UTF_8)))
                        .forEach(context.getEnvironment().getPropertySources()::addLast);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void assertReaches(ApplicationContextRunner application, String name) {
        application.run(context -> {
            var manager = context.getBean(ConcordCacheManager.class);
            var cache = Objects.requireNonNull(manager.getConcordCache(name));

            assertThat(cache.getSettings().timeToLive()).contains(Duration.ofMinutes(5));
            assertThat(cache.isLocal()).isTrue();
            assertThat(manager.getCacheNames()).containsExactly(name);
            assertThat(log.lines).noneMatch(line -> line.contains("has no effect"));
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "login:codes",
                "pig:sys:user_details",
                "com.acme.Book",
                "role#1h",
                "by name",
                "größe",
                "userDetails"
            })
    void in_yaml_a_name_needs_no_brackets(String name) {
        var file = "short: 5m\nconcord.cache.caches:\n  %s:\n    timeToLive: ${short}\n    values: local\n"
                .formatted(name);

        assertReaches(with(new YamlPropertySourceLoader(), file), name);
    }

    @ParameterizedTest
    @ValueSource(strings = {".login\\:codes", ".[login\\:codes]", "[login\\:codes]", ".login\\:*", ".*codes"})
    void a_properties_file_escapes_the_colon(String name) {
        var file = "concord.cache.caches%1$s.time-to-live=5m\nconcord.client.caches%1$s.values=local".formatted(name);

        assertReaches(with(new PropertiesPropertySourceLoader(), file), "login:codes");
    }

    @ParameterizedTest
    @ValueSource(strings = {".login:codes", ".[login:codes]", "[login:codes]"})
    void without_the_escape_the_start_shows_the_right_line(String name) {
        with(new PropertiesPropertySourceLoader(), "concord.cache.caches" + name + ".time-to-live=5m")
                .run(context -> assertThat(log.lines + " " + context.getStartupFailure())
                        .contains("concord.cache.caches.login\\:codes.time-to-live=5m"));
    }

    @Test
    void the_log_names_settings_that_miss_a_similar_cache() {
        Map<String, Object> variables = Map.of(
                "CONCORD_CACHE_CACHES_USERDETAILS_TIMETOLIVE",
                "5m",
                "CONCORD_CACHE_CACHES_LOGIN_CODES_TIME_TO_LIVE",
                "5m");

        Applications.withCaching()
                .withInitializer(context -> context.getEnvironment()
                        .getPropertySources()
                        .addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment", variables)))
                .withPropertyValues("concord.cache.caches.roles.time-to-live=5m")
                .run(context ->
                        Stream.of("userDetails", "roles:acme").forEach(context.getBean(CacheManager.class)::getCache));

        assertThat(log.lines.toString())
                .contains("as [userDetails]", "as [roles:*]", "LOGIN_CODES_TIME_TO_LIVE has no effect")
                .doesNotContain("TIMETOLIVE has no");
    }

    private static final class Log extends Handler {
        final List<String> lines = new CopyOnWriteArrayList<>();

        Log() {
            Logger.getLogger("").addHandler(this);
        }

        @Override
        public void publish(LogRecord line) {
            lines.add(String.valueOf(line.getMessage()));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {
            Logger.getLogger("").removeHandler(this);
        }
    }
}
