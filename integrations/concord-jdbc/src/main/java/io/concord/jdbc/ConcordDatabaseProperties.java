package io.concord.jdbc;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * Settings of the caches that follow the database.
 *
 * @param tables Tables whose changes evict cached results. A load that reads another table is not cached. A name without a
 *     schema counts in every schema.
 * @param initializeSchema Whether Concord creates the triggers for outside changes: 'never' (default), 'always', or 'print' to log
 *     their SQL.
 * @param maxLag Longest time for which an outside change can stay unseen, 5s by default. If it is set, tables without their triggers
 *     are not cached.
 * @param pollInterval Pause between two reads of the outside changes. By default 100ms, and at most a quarter of 'max-lag'.
 */
@ConfigurationProperties(ConcordDatabaseProperties.PREFIX)
public record ConcordDatabaseProperties(
        @DefaultValue List<String> tables,
        @DefaultValue("never") Initialization initializeSchema,
        @Nullable Duration maxLag,
        @Nullable Duration pollInterval) {
    static final String PREFIX = "concord.database";

    private static final Duration LAG = Duration.ofSeconds(5);
    private static final Duration LAG_MIN = Duration.ofMillis(400);
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Says whether Concord may change the schema. */
    public enum Initialization {
        NEVER,
        PRINT,
        ALWAYS
    }

    public ConcordDatabaseProperties {
        tables = tables.stream().filter(table -> !table.isBlank()).toList();
        var lag = Objects.requireNonNullElse(maxLag, LAG);
        if (lag.compareTo(LAG_MIN) < 0) {
            throw new IllegalArgumentException(
                    PREFIX + ".max-lag is " + lag.toMillis() + "ms; it must be at least 400ms");
        }
        if (pollInterval != null && (pollInterval.toMillis() < 1 || pollInterval.compareTo(lag.dividedBy(4)) > 0)) {
            throw new IllegalArgumentException(PREFIX + ".poll-interval is " + pollInterval.toMillis()
                    + "ms; it must be between 1ms and a quarter of max-lag");
        }
    }

    static ConcordDatabaseProperties in(Environment environment) {
        return Binder.get(environment).bindOrCreate(PREFIX, ConcordDatabaseProperties.class);
    }

    Duration lag() {
        return Objects.requireNonNullElse(maxLag, LAG);
    }

    Duration pause() {
        return Objects.requireNonNullElse(pollInterval, PAUSE);
    }
}
