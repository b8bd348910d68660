package io.concord.spring.boot;

import io.concord.jcache.api.ConcordCaches;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports whether a majority of the cluster answers a read. Has its own time limit, because an operation of the client may take
 * longer than a health check should. Stays up in an outage if the caches {@link ConcordCaches#worksWithoutCluster work without the
 * cluster}.
 */
public class ConcordHealthIndicator extends AbstractHealthIndicator {
    private final @Nullable ConcordCaches caches;
    private final Duration wait;
    private final BooleanSupplier optional;

    public ConcordHealthIndicator(ConcordCaches caches, Duration wait) {
        this(caches, wait, caches::worksWithoutCluster);
    }

    /** @param caches null if a test has replaced the manager */
    ConcordHealthIndicator(@Nullable ConcordCaches caches, Duration wait, BooleanSupplier optional) {
        super(ClusterPing.FAILED);
        this.optional = optional;
        this.caches = caches;
        this.wait = wait;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) throws Exception {
        if (caches == null) {
            builder.unknown();
            return;
        }
        report(ClusterPing.of(caches, wait, optional.getAsBoolean()), builder);
    }

    static void report(ClusterPing ping, Health.Builder builder) {
        if (ping.cause() != null) {
            builder.down(ping.cause());
        } else if (ping.error() != null) {
            (ping.isUp() ? builder.up() : builder.down()).withDetail("error", ping.error());
        } else {
            builder.up();
        }
    }
}
