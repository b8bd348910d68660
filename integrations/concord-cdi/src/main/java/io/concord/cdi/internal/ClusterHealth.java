package io.concord.cdi.internal;

import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.RefusedException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import javax.cache.CacheManager;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/** Reports whether a majority of the cluster answers a read, or the caches work without it. */
@Readiness
@ApplicationScoped
public class ClusterHealth implements HealthCheck {
    private static final int WAIT_MILLIS = 2_000;

    /** Probes often wait only one second. */
    private static final int OPTIONAL_WAIT_MILLIS = 500;

    @Inject
    BeanManager beans;

    @Override
    public HealthCheckResponse call() {
        var manager = (CacheManager) withoutProxy(beans.resolve(beans.getBeans(CacheManager.class)));
        var response = HealthCheckResponse.named("concord");
        var caches = manager.unwrap(ConcordCaches.class);
        var optional = caches.worksWithoutCluster();
        try {
            caches.pingAsync()
                    .toCompletableFuture()
                    .orTimeout(optional ? OPTIONAL_WAIT_MILLIS : WAIT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            return response.up().build();
        } catch (CompletionException e) {
            // The endpoint is public, and the message has the addresses of the cluster.
            var error = e.getCause() instanceof RefusedException refused ? refused.code() : "unavailable";
            boolean hasExpired =
                    caches.tokenTimeLeft().filter(Duration::isNegative).isPresent();
            return response.status(optional && (hasExpired || !(e.getCause() instanceof RefusedException)))
                    .withData("error", error)
                    .build();
        }
    }

    /** The proxy of an application's own manager cannot be unwrapped. */
    private <T> T withoutProxy(Bean<T> bean) {
        return beans.getContext(bean.getScope()).get(bean, beans.createCreationalContext(bean));
    }
}
