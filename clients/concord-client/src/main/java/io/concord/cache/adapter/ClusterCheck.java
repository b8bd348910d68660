package io.concord.cache.adapter;

import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.RefusedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * The result of an application's readiness check.
 *
 * @param isUp whether a majority of the cluster answers a read, or the caches work without it
 * @param error only a code, because the check is public, and a message has the addresses of the cluster
 */
public record ClusterCheck(boolean isUp, Optional<String> error) {
    private static final int WAIT_MILLIS = 2_000;

    /** Probes often wait only one second. */
    private static final int OPTIONAL_WAIT_MILLIS = 500;

    public static ClusterCheck run(ConcordCaches caches) {
        boolean isOptional = caches.worksWithoutCluster();
        try {
            caches.pingAsync()
                    .toCompletableFuture()
                    .orTimeout(isOptional ? OPTIONAL_WAIT_MILLIS : WAIT_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
            return new ClusterCheck(true, Optional.empty());
        } catch (CompletionException e) {
            boolean hasExpired =
                    caches.tokenTimeLeft().filter(Duration::isNegative).isPresent();
            return e.getCause() instanceof RefusedException refused
                    ? new ClusterCheck(isOptional && hasExpired, Optional.of(refused.code()))
                    : new ClusterCheck(isOptional, Optional.of("unavailable"));
        }
    }
}
