package io.concord.transport;

import io.concord.transport.runtime.Backoff;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * An address of the cluster, with its requests in flight and its recent failures. Guarded by the lock of the {@link Dispatcher}.
 */
final class Endpoint {
    private final URI uri;
    private int inFlight;
    private int inBackground;
    private int failures;
    private long restsUntilNanos;
    private long failedNanos;
    private @Nullable String failure;
    private volatile boolean isAvoided;

    Endpoint(URI uri, long nowNanos) {
        this.uri = uri;
        this.restsUntilNanos = nowNanos;
    }

    URI uri() {
        return uri;
    }

    int inFlight() {
        return inFlight;
    }

    /** Returns how many of the requests in flight have no waiting caller. */
    int inBackground() {
        return inBackground;
    }

    void began(boolean isInBackground) {
        inFlight++;
        inBackground += isInBackground ? 1 : 0;
    }

    void ended(boolean isInBackground) {
        inFlight--;
        inBackground -= isInBackground ? 1 : 0;
    }

    void forgetRequests() {
        inFlight = 0;
        inBackground = 0;
    }

    boolean isFailing() {
        return failures > 0;
    }

    void served() {
        failures = 0;
    }

    /** Records a failure and pauses the endpoint. The pause grows with each failure in a row. */
    void failed(String reason, Backoff backoff, long nowNanos) {
        failures++;
        restsUntilNanos = nowNanos + backoff.nanos(failures);
        noted(reason, nowNanos);
    }

    /** Extends the pause after a failure to the time that the server asked for. */
    void restsAtLeast(long nanos, long nowNanos) {
        if (nowNanos + nanos - restsUntilNanos > 0) {
            restsUntilNanos = nowNanos + nanos;
        }
    }

    /** Records a problem for error messages, without pausing the endpoint. */
    void noted(String reason, long nowNanos) {
        failure = reason;
        failedNanos = nowNanos;
    }

    /** Pauses the endpoint for as long as {@link Liveness} says. Needs no lock. */
    void setAvoided(boolean avoided) {
        isAvoided = avoided;
    }

    /** Returns how long the endpoint is still paused; 0 if it can be used. */
    long restsNanos(long nowNanos) {
        if (isAvoided) {
            return Liveness.TICK_NANOS;
        }
        return failures == 0 ? 0 : Math.max(0, restsUntilNanos - nowNanos);
    }

    /** Returns the last problem, or null if there was none since this time. */
    @Nullable String failureSince(long nanos) {
        return failure != null && failedNanos - nanos >= 0 ? failure : null;
    }
}
