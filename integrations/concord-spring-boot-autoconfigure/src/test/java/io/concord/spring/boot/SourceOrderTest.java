package io.concord.spring.boot;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.jcache.api.Values;
import io.concord.spring.CacheSettings;
import io.concord.spring.ConcordCacheManager;
import io.concord.spring.ConcordSpringCache;
import io.concord.spring.Fallback;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.ModifiedExpiryPolicy;
import org.junit.jupiter.api.Test;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.unit.DataSize;

/** Two sources disagree on the settings of a cache. The winners are released, so the file with them never changes. */
class SourceOrderTest {
    private static final Path RELEASED = Path.of("src/test/resources/source-order.txt");

    /** The values of the first and the second source. */
    private static final Map<String, List<String>> VALUES = Map.of(
            "time-to-live", List.of("1m", "2m"),
            "max-entries", List.of("1", "2"),
            "max-size", List.of("1", "2"),
            "on-unavailable", List.of("stale", "fail"),
            "stale-max-age", List.of("1s", "2s"),
            "near-cache", List.of("validated", "coherent"),
            "contents", List.of("private", "visible"),
            "put-after-miss", List.of("load", "change"),
            "values", List.of("local", "shared"),
            "evictable", List.of("true", "false"));

    private static final List<String> ONLY_FOR_ONE_CACHE =
            List.of("time-to-live", "max-entries", "max-size", "evictable");

    private enum Source {
        CLIENT_NAME,
        CLIENT_PATTERN,
        CLIENT_ALL,
        BOOT_NAME,
        BOOT_PATTERN,
        BOOT_DEFAULTS,
        BUILDER,
        CREATOR
    }

    /** @param common a property that no source of the pair overrides */
    private record Round(String common, List<String> settings) {}

    private static final List<Round> ROUNDS = List.of(
            new Round(
                    "concord.cache.preset=local",
                    List.of(
                            "time-to-live",
                            "max-entries",
                            "max-size",
                            "on-unavailable",
                            "stale-max-age",
                            "contents",
                            "put-after-miss")),
            new Round("concord.client.values=shared", List.of("time-to-live", "max-entries", "max-size", "near-cache")),
            new Round("concord.cache.preset=none", List.of("values", "evictable")));

    @Test
    void each_pair_of_sources_has_its_released_result() throws IOException {
        var results = new ArrayList<String>();
        var sources = List.of(Source.values());
        for (var round : ROUNDS) {
            results.add("# with " + round.common() + ": " + round.settings());
            for (var first : sources) {
                for (var second : sources.subList(sources.indexOf(first) + 1, sources.size())) {
                    var plain = Applications.withCaching().withPropertyValues(round.common());
                    with(with(plain, first, round, 0), second, round, 1).run(context -> {
                        var books = requireNonNull(
                                context.getBean(ConcordCacheManager.class).getConcordCache("books"));
                        results.add(round.settings().stream()
                                .map(name -> effective(books, name))
                                .collect(Collectors.joining(" ", first + " and " + second + ": ", "")));
                    });
                }
            }
        }

        assertThat(results).containsExactlyElementsOf(Files.readAllLines(RELEASED));
    }

    private static String effective(ConcordSpringCache cache, String name) {
        return requireNonNull(cache.getEffectiveSettings().get(name)).value();
    }

    private static ApplicationContextRunner with(
            ApplicationContextRunner application, Source source, Round round, int side) {
        var values = round.settings().stream()
                .filter(name -> source != Source.CLIENT_ALL || !ONLY_FOR_ONE_CACHE.contains(name))
                .collect(Collectors.toMap(
                        name -> name, name -> requireNonNull(VALUES.get(name)).get(side)));
        return switch (source) {
            case CLIENT_NAME -> application.withPropertyValues(below("concord.client.caches.books.", values));
            case CLIENT_PATTERN -> application.withPropertyValues(below("concord.client.caches.b*.", values));
            case CLIENT_ALL -> application.withPropertyValues(below("concord.client.", values));
            case BOOT_NAME -> application.withPropertyValues(below("concord.cache.caches.books.", values));
            case BOOT_PATTERN -> application.withPropertyValues(below("concord.cache.caches.bo*.", values));
            case BOOT_DEFAULTS -> application.withPropertyValues(below("concord.cache.defaults.", values));
            case BUILDER ->
                application.withBean(
                        ConcordCacheManagerBuilderCustomizer.class,
                        () -> builder -> builder.cacheDefaults(inCode(values)));
            case CREATOR ->
                application.with(Moved.JCACHE_MANAGER_CUSTOMIZER.bean(
                        "books",
                        arguments -> ((CacheManager) arguments[0])
                                .createCache(
                                        "books",
                                        new MutableConfiguration<>()
                                                .setExpiryPolicyFactory(ModifiedExpiryPolicy.factoryOf(
                                                        new javax.cache.expiry.Duration(TimeUnit.MINUTES, 2))))));
        };
    }

    private static String[] below(String prefix, Map<String, String> values) {
        return values.entrySet().stream().map(entry -> prefix + entry).toArray(String[]::new);
    }

    private static CacheSettings inCode(Map<String, String> values) {
        var settings = CacheSettings.DEFAULTS;
        for (var entry : values.entrySet()) {
            var text = entry.getValue().toUpperCase(Locale.ROOT);
            settings = switch (entry.getKey()) {
                case "time-to-live" -> settings.withTimeToLive(time(text));
                case "stale-max-age" -> settings.withStaleMaxAge(time(text));
                case "max-entries" -> settings.withMaxEntries(Long.parseLong(text));
                case "max-size" -> settings.withMaxSize(DataSize.parse(text));
                case "evictable" -> settings.withEvictable(Boolean.parseBoolean(text));
                case "on-unavailable" -> settings.withOnUnavailable(Fallback.valueOf(text));
                case "values" -> settings.withValues(Values.valueOf(text));
                default -> settings;
            };
        }
        return settings;
    }

    private static Duration time(String text) {
        return DurationStyle.detectAndParse(text);
    }
}
