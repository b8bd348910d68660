package io.concord.spring.boot;

import io.concord.jcache.api.ConcordCaches;
import java.time.Duration;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/**
 * Reports whether a majority of the cluster answers a read. Has its own time limit, because an operation of the client may take
 * longer than a health check should.
 */
public class ConcordHealthIndicator extends AbstractHealthIndicator {
    private final ConcordCaches caches;
    private final Duration wait;

    public ConcordHealthIndicator(ConcordCaches caches, Duration wait) {
        super(ClusterPing.FAILED);
        this.caches = caches;
        this.wait = wait;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) throws Exception {
        var ping = ClusterPing.of(caches, wait);
        if (ping.cause() != null) {
            builder.down(ping.cause());
        } else if (ping.error() != null) {
            builder.down().withDetail("error", ping.error());
        } else {
            builder.up();
        }
    }
}
