package io.concord.spring.boot;

import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** The number of a Redis database, which may have kept the caches of two environments apart. */
final class RedisDatabase {
    static final String REASON =
            "Concord is the cache manager; environments that share a cluster also share their caches,"
                    + " unless each sets its own concord.client.cache-prefix";

    private static final String URL = "spring.data.redis.url";
    private static final String DATABASE = "spring.data.redis.database";
    private static final String POSITIVE = "0*[1-9][0-9]*";

    private RedisDatabase() {}

    /** Names the setting that selects a database other than 0, unless a prefix replaces it. Omits the value, because a URL can have a password. */
    static Optional<String> ignoredSetting(Environment environment) {
        var binder = Binder.get(environment);
        if (Stream.of("concord.client.cache-prefix", "concord.cache.defaults.key-prefix")
                .anyMatch(prefix -> !text(binder, prefix).isEmpty())) {
            return Optional.empty();
        }
        if (text(binder, URL).matches(".*://[^/]*/" + POSITIVE + "([?].*)?")) {
            return Optional.of("For caches, the database in " + URL);
        }
        return text(binder, DATABASE).matches(POSITIVE) ? Optional.of("For caches, " + DATABASE) : Optional.empty();
    }

    private static String text(Binder binder, String name) {
        return binder.bind(name, String.class).orElseGet(() -> "").strip();
    }
}
