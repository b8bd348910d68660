package io.concord.spring.comparison.overlap;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.util.ReflectionUtils;

/** Lets a cache manager behind a {@link FarLink} count as far, so that its transactions use blocks. */
public final class FarWriter {
    /** A cache whose evictions only serve as round trips. */
    static final String SIGNALS = "signals";

    /** The client needs round trips that add up to 250 ms, and counts half of the time of an eviction. */
    private static final long EVICTIONS = Duration.ofMillis(2 * 250).dividedBy(FarLink.DELAY);

    private FarWriter() {}

    static Cache<Object, Object> signals(CacheManager manager) {
        Cache<Object, Object> known = manager.getCache(SIGNALS);
        return known != null
                ? known
                : manager.createCache(SIGNALS, new MutableConfiguration<>().setStoreByValue(false));
    }

    public static void learnDistance(CacheManager manager) {
        var signals = signals(manager);
        for (int i = 0; i < EVICTIONS; i++) {
            signals.remove("signal");
        }
        requireFar(manager);
    }

    /** Asks the client's {@code LeaderDistance}, which no API shows. */
    static void requireFar(CacheManager manager) {
        var distance = requireNonNull(new DirectFieldAccessor(manager).getPropertyValue("localCaches.outbox.distance"));
        var isFar = requireNonNull(ReflectionUtils.findMethod(distance.getClass(), "isFar"));
        isFar.setAccessible(true);
        assertThat(ReflectionUtils.invokeMethod(isFar, distance))
                .as("the writer counts as far")
                .isEqualTo(true);
    }
}
