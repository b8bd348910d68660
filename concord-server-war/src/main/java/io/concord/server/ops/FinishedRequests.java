package io.concord.server.ops;

import io.concord.server.config.NodeConfig;
import io.concord.server.http.requests.CountedRequests;
import io.concord.server.http.requests.RequestMeter;
import io.concord.server.service.Traffic;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.lang.System.Logger.Level;
import java.time.Duration;

/** Counts and times finished requests, and logs those that took at least {@code concord.request.slow-millis}. */
@ApplicationScoped
public class FinishedRequests implements RequestMeter {
    private static final System.Logger LOG = System.getLogger(FinishedRequests.class.getName());

    /** The operation that waits a second for each hanging member, and that consoles repeat all the time. */
    private static final String CHECKUP = "checkup";

    private final NodeMetrics metrics;
    private final SlowRequests slow;
    private final CountedRequests counted;

    @Inject
    public FinishedRequests(NodeMetrics metrics, Traffic traffic, NodeConfig config) {
        this.metrics = metrics;
        this.slow = new SlowRequests(config.slowRequest());
        this.counted = new CountedRequests(traffic);
    }

    /** For the container's proxy only. */
    @SuppressWarnings("NullAway")
    protected FinishedRequests() {
        this.metrics = null;
        this.slow = null;
        this.counted = null;
    }

    @Override
    public void finished(String method, String path, String operation, String result, Duration elapsed) {
        metrics.request(operation, result, elapsed);
        counted.finished(method, path, operation, result, elapsed);
        if (!operation.equals(WAITING) && !operation.equals(CHECKUP)) {
            slow.finished(method, path, operation, result, elapsed, System.nanoTime())
                    .ifPresent(line -> LOG.log(Level.WARNING, line));
        }
    }
}
