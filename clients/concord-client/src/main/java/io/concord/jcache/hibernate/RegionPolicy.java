package io.concord.jcache.hibernate;

import io.concord.cache.internal.OutagePolicy;
import io.concord.jcache.api.OnUnavailable;
import io.concord.jcache.api.Outage;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.api.ResultMode;
import io.concord.spi.Failures;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Decides what a failure means for one region. Only an outage with {@code on-unavailable=fail} reaches the application. */
final class RegionPolicy extends OutagePolicy {
    static final String NOT_EVICTED = "could not evict an entry";

    private static final System.Logger LOG = System.getLogger(RegionPolicy.class.getName());

    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    RegionPolicy(String region, ResultMode wanted, Outage outage) {
        super(region, wanted.needsCluster() ? wanted : new ResultMode(wanted.values(), OnUnavailable.MISS), outage);

        if (wanted.onUnavailable() == OnUnavailable.STALE) {
            warnOnce("uses on-unavailable=miss instead of stale: Hibernate would write old rows back");
        }
    }

    /** The label of a value replaces the check of its type. */
    @Override
    public @Nullable Type resultType() {
        return null;
    }

    @Override
    public boolean isMiss(Throwable failure) {
        return tolerates("reads from the database", failure);
    }

    @Override
    public void notStored(Throwable failure) {
        tolerates("does not cache some values", failure);
    }

    /** Never fails, because the database may have committed. */
    @Override
    public CompletionStage<?> atTransactionEnd(CompletionStage<?> write) {
        var ended = write.handle((done, failure) -> failure == null || tolerates(NOT_EVICTED, failure));
        return isOffline() ? CompletableFuture.completedFuture(false) : ended;
    }

    /** Logs a failure with its consequence, once for each kind. Returns whether the application may continue. */
    boolean tolerates(String consequence, Throwable failure) {
        if (noteOutage(failure)) {
            return isToleratedOutage(failure);
        }
        var cause = Failures.cause(failure);
        if (logged.add(consequence
                + (cause instanceof RefusedException refused
                        ? refused.code()
                        : cause.getClass().getName()))) {
            warnOnce(consequence + ": " + cause);
        }
        return true;
    }

    void warnOnce(String fact) {
        if (logged.add(fact)) {
            LOG.log(System.Logger.Level.WARNING, "Hibernate's region '" + name + "' " + fact);
        }
    }

    /** Waits for a stage, also on an interrupted thread. Returns null after a failure that is tolerated. */
    <T> @Nullable T await(CompletionStage<T> stage, String consequence) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            if (tolerates(consequence, e)) {
                return null;
            }
            throw Failures.cause(e) instanceof RuntimeException unavailable ? unavailable : e;
        }
    }
}
