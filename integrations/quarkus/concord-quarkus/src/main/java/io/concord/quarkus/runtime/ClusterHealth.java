package io.concord.quarkus.runtime;

import io.concord.cache.adapter.ClusterCheck;
import jakarta.inject.Singleton;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/** The readiness check {@code concord}. */
@Readiness
@Singleton
public class ClusterHealth implements HealthCheck {
    @Override
    public HealthCheckResponse call() {
        var check = ClusterCheck.run(Caches.ofApplication().manager());
        var response = HealthCheckResponse.named("concord").status(check.isUp());
        check.error().ifPresent(error -> response.withData("error", error));
        return response.build();
    }
}
