package io.concord.server.ops;

import static io.concord.server.ops.NodeMetrics.described;

import io.concord.core.doctor.ExpiringToken;
import io.concord.server.service.ExpiringTokens;
import io.concord.server.service.NamedThreads;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.eclipse.microprofile.metrics.MetricID;
import org.eclipse.microprofile.metrics.MetricRegistry;
import org.eclipse.microprofile.metrics.Tag;

/** One series for each connected application whose token expires soon. */
public final class TokenMetrics implements AutoCloseable {
    private static final String NAME = "concord_token_expiry_seconds";

    /** The label of a series without a value, so that the metric exists while no token expires. */
    private static final String NONE = "_none";

    private static final System.Logger LOG = System.getLogger(TokenMetrics.class.getName());

    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new NamedThreads("concord-token-metrics"));
    private final MetricRegistry registry;
    private Set<String> labelled = Set.of();
    private volatile Map<String, Long> endSeconds = Map.of();

    TokenMetrics(MetricRegistry registry) {
        this.registry = registry;
    }

    /** Updates the series once a second until this is closed. */
    public void follow(ExpiringTokens tokens) {
        timer.scheduleWithFixedDelay(() -> update(tokens), 0, 1, TimeUnit.SECONDS);
    }

    private synchronized void update(ExpiringTokens tokens) {
        if (timer.isShutdown()) {
            return;
        }
        try {
            endSeconds = tokens.inUse().stream()
                    .collect(Collectors.toMap(
                            ExpiringToken::application, token -> token.end().getEpochSecond(), Math::min));
            var applications = new HashSet<>(endSeconds.keySet());
            applications.add(NONE);
            label(applications);
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "the metrics of the tokens were not updated", e);
        }
    }

    private void label(Set<String> applications) {
        var metadata = described(NAME, "Time until the token of a connected application expires, if that is soon");
        for (var name : labelled) {
            if (!applications.contains(name)) {
                registry.remove(new MetricID(NAME, tag(name)));
            }
        }
        for (var name : applications) {
            if (!labelled.contains(name)) {
                registry.gauge(metadata, this, metrics -> metrics.secondsLeft(name), tag(name));
            }
        }
        labelled = applications;
    }

    private double secondsLeft(String application) {
        var end = endSeconds.get(application);
        return end == null ? Double.NaN : (double) (end - Instant.now().getEpochSecond());
    }

    private static Tag tag(String application) {
        return new Tag("application", application);
    }

    @Override
    public synchronized void close() {
        timer.shutdown();
        label(Set.of());
    }
}
