package io.concord.jcache.api;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * Tracks whether the cluster is unavailable to the caches of one manager. An outage lasts from the first operation that fails for
 * this reason until the cluster answers a probe, and is logged once. For adapters of frameworks; thread-safe.
 */
public final class Outage {
    private static final System.Logger LOG = System.getLogger(Outage.class.getName());
    private static final Executor SOON = CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS, Runnable::run);

    private final Supplier<CompletionStage<Void>> probe;
    private final AtomicBoolean present = new AtomicBoolean();

    /** @param probe asks the cluster; throws once the manager is closed */
    public Outage(Supplier<CompletionStage<Void>> probe) {
        this.probe = probe;
    }

    /** Returns whether an operation or its stage failed because the cluster did not answer. */
    public static boolean isUnavailable(Throwable failure) {
        var cause = cause(failure);
        return cause instanceof UnavailableException || cause instanceof IndeterminateException;
    }

    public boolean isPresent() {
        return present.get();
    }

    /** Returns whether the failure is that of an outage, and records its beginning. An interrupt begins none. */
    public boolean explains(String cache, Throwable failure) {
        var unavailable = isUnavailable(failure);
        if (unavailable && !(cause(failure).getCause() instanceof InterruptedException)) {
            began(cache, failure);
        }
        return unavailable;
    }

    /** Records that an operation failed because the cluster was unavailable. */
    public void began(String cache, Throwable failure) {
        if (present.compareAndSet(false, true)) {
            LOG.log(
                    Level.WARNING,
                    "The Concord cluster is unavailable. Until it answers again, caches with on-unavailable=miss find nothing,"
                            + " those with stale may return old values, and evictions are delayed. First noticed by cache '"
                            + cache + "'",
                    cause(failure));
            probeSoon();
        }
    }

    private void probeSoon() {
        CompletableFuture.supplyAsync(probe, SOON)
                .thenAccept(answer -> answer.whenComplete((done, failure) -> {
                    if (failure != null && isUnavailable(failure)) {
                        probeSoon();
                    } else {
                        ended();
                    }
                }));
    }

    /** Records that the cluster has answered. */
    public void ended() {
        if (present.getAndSet(false)) {
            LOG.log(Level.INFO, "The Concord cluster is available again, and the caches use it");
        }
    }

    private static Throwable cause(Throwable failure) {
        var wraps = failure instanceof CompletionException || failure instanceof ExecutionException;
        return wraps && failure.getCause() != null ? cause(failure.getCause()) : failure;
    }
}
