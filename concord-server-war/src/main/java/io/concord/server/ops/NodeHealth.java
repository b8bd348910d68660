package io.concord.server.ops;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;

/**
 * Gives the {@link Probes} to MicroProfile Health. {@code beans.xml} does that only in the shipped server: elsewhere a lost majority
 * would take the other applications out of service.
 */
@ApplicationScoped
public class NodeHealth {
    private final Probes probes;

    @Inject
    public NodeHealth(Probes probes) {
        this.probes = probes;
    }

    /** For the container's proxy only. */
    @SuppressWarnings("NullAway")
    protected NodeHealth() {
        this.probes = null;
    }

    @Produces
    @Liveness
    HealthCheck live() {
        return () -> response(probes.live());
    }

    @Produces
    @Readiness
    HealthCheck ready() {
        return () -> response(probes.ready());
    }

    @Produces
    @Startup
    HealthCheck started() {
        return () -> response(probes.started());
    }

    private static HealthCheckResponse response(Probes.Result result) {
        var check = HealthCheckResponse.named(result.name());
        result.data().forEach((name, value) -> {
            if (value instanceof Number number) {
                check.withData(name, number.longValue());
            } else {
                check.withData(name, value.toString());
            }
        });
        return check.status(result.isUp()).build();
    }
}
