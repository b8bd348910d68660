package io.concord.caffeine;

import com.github.benmanes.caffeine.cache.Expiry;
import com.github.benmanes.caffeine.cache.RemovalCause;
import com.github.benmanes.caffeine.cache.RemovalListener;
import com.github.benmanes.caffeine.cache.Scheduler;
import com.github.benmanes.caffeine.cache.Weigher;
import com.github.benmanes.caffeine.cache.stats.StatsCounter;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The choices of a builder.
 *
 * @param settings those that the engine applies, by their names
 * @param immediateRemoval the cause with which each value leaves at once, because a limit is 0; otherwise null
 * @param isGuava whether the listener and the map view follow Guava where it differs from Caffeine
 */
record Options(
        String name,
        Map<String, String> settings,
        @Nullable RemovalCause immediateRemoval,
        @Nullable Weigher<Object, Object> weigher,
        @Nullable Expiry<Object, Object> expiry,
        @Nullable RemovalListener<Object, Object> listener,
        @Nullable Scheduler scheduler,
        Executor executor,
        StatsCounter stats,
        boolean isGuava) {
    private static final System.Logger LOG = System.getLogger(Options.class.getPackageName());

    boolean recordsStats() {
        return !stats.equals(StatsCounter.disabledStatsCounter());
    }

    void warn(String problem, Throwable failure) {
        LOG.log(Level.WARNING, "cache '" + name + "': " + problem, failure);
    }
}
