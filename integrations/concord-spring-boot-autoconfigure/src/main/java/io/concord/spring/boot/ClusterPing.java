package io.concord.spring.boot;

import io.concord.jcache.api.ConcordCaches;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The result of one health check.
 *
 * @param error null if a majority of the cluster has answered
 * @param cause the exception behind the error, if there is one
 */
record ClusterPing(@Nullable String error, @Nullable Throwable cause) {
    static final String FAILED = "the Concord cluster does not answer";

    static ClusterPing of(ConcordCaches caches, Duration wait) {
        try {
            caches.pingAsync().toCompletableFuture().get(wait.toMillis(), TimeUnit.MILLISECONDS);
            return new ClusterPing(null, null);
        } catch (TimeoutException e) {
            return new ClusterPing("no answer within " + wait.toMillis() + " ms", null);
        } catch (ExecutionException e) {
            return failed(e.getCause() == null ? e : e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed(e);
        }
    }

    private static ClusterPing failed(Throwable cause) {
        return new ClusterPing(cause.toString(), cause);
    }
}
