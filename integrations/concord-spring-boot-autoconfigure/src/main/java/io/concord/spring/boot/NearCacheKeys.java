package io.concord.spring.boot;

import io.concord.jcache.api.Values;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;

/** Gives the preset, and the near cache settings, {@code values}, {@code contents} and {@code put-after-miss} of {@link CacheEntryProperties} to the client, which checks and applies them. */
final class NearCacheKeys {
    record Near(
            @Nullable String nearCache,
            @Nullable Boolean shareValues,
            @Nullable Values values,
            @Nullable String contents,
            @Nullable String putAfterMiss) {}

    private NearCacheKeys() {}

    static void addTo(Properties settings, Environment environment) {
        var binder = CacheNames.binder(environment);
        var prefix = ConcordCacheProperties.PREFIX;
        // Also finds the environment variable, which overrides the defaults.
        for (var name : List.of("values", "contents", "put-after-miss", "preset", "enable-statistics")) {
            binder.bind(ConcordClientProperties.PREFIX + "." + name, String.class)
                    .ifBound(value -> add(settings, name, value));
        }
        binder.bind(prefix + ".preset", String.class).ifBound(preset -> {
            if (!preset.strip().matches("(?i)(local|none)?")) {
                throw new InvalidConfigurationPropertyValueException(
                        prefix + ".preset", preset, "It must be local or none.");
            }
            add(settings, "preset", preset);
        });
        if (disablesStatistics(environment)) {
            add(settings, "enable-statistics", false);
        }
        binder.bind(prefix + ".defaults", Near.class).ifBound(near -> {
            if (Objects.requireNonNullElse(near.shareValues(), false)) {
                throw new InvalidConfigurationPropertyValueException(
                        prefix + ".defaults.share-values",
                        true,
                        "Set it for each cache whose values the application never changes.");
            }
            add(settings, "near-cache", near.nearCache());
            add(settings, "values", near.values());
            add(settings, "contents", near.contents());
            add(settings, "put-after-miss", near.putAfterMiss());
        });
        binder.bind(prefix + ".caches", Bindable.mapOf(String.class, Near.class))
                .orElseGet(Map::of)
                .forEach((name, near) -> {
                    add(settings, "caches." + name + ".near-cache", near.nearCache());
                    add(settings, "caches." + name + ".share-values", near.shareValues());
                    add(settings, "caches." + name + ".values", near.values());
                    add(settings, "caches." + name + ".contents", near.contents());
                    add(settings, "caches." + name + ".put-after-miss", near.putAfterMiss());
                });
    }

    /** Returns whether the application overrides the statistics of the preset. */
    static boolean disablesStatistics(Environment environment) {
        return !CacheNames.binder(environment)
                .bind(ConcordCacheProperties.PREFIX + ".enable-statistics", Boolean.class)
                .orElseGet(() -> true);
    }

    private static void add(Properties settings, String name, @Nullable Object value) {
        if (value != null) {
            settings.putIfAbsent(ConcordClientProperties.PREFIX + "." + name, value.toString());
        }
    }
}
