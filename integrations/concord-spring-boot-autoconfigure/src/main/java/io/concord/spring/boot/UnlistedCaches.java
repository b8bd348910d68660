package io.concord.spring.boot;

import io.concord.spring.ConcordCacheManagerBuilder;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;

/** The caches that {@code spring.cache.cache-names} omits. Spring Boot creates them with Redis, but not with Caffeine. */
final class UnlistedCaches {
    private static final Pattern OWN_PRESET = Pattern.compile("concord[.](?:client|cache)[.]caches[.](.+)[.]preset$");

    private UnlistedCaches() {}

    /** Forbids the unlisted caches without the shared preset. */
    static void allowOnlyShared(ConcordCacheManagerBuilder builder, Environment environment) {
        if (isShared(ofAllCaches("preset", environment))
                && !ofAllCaches("values", environment).equalsIgnoreCase("local")) {
            return;
        }
        builder.disableCreateOnMissingCache();
        var given = UnknownSettings.in(environment);
        allowOwnPresets(builder, given.settings());
        allowOwnPresets(builder, given.ofCaches());
    }

    private static void allowOwnPresets(ConcordCacheManagerBuilder builder, Properties settings) {
        settings.forEach((key, preset) -> {
            var own = OWN_PRESET.matcher(key.toString());
            if (own.find() && isShared(preset.toString())) {
                builder.withCaches(own.group(1), UnaryOperator.identity());
            }
        });
    }

    private static String ofAllCaches(String setting, Environment environment) {
        return Stream.of("concord.client.", "concord.cache.defaults.", "concord.cache.")
                .map(prefix -> environment.getProperty(prefix + setting, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    private static boolean isShared(String preset) {
        return preset.strip().equalsIgnoreCase("shared");
    }
}
