package io.concord.jcache.hibernate;

import io.concord.cache.internal.Availability;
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

/** Decides what a failure means for one region. Only an outage with {@code on-unavailable=fail} or {@code rollback} reaches the application. */
final class RegionPolicy implements Availability.Policy {
    static final String NOT_EVICTED = "could not evict an entry";

    private static final System.Logger LOG = System.getLogger(RegionPolicy.class.getName());

    private final String name;
    private final Availability availability;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();

    RegionPolicy(String region, ResultMode wanted, Outage outage) {
        this.name = region;
        this.availability = new Availability(
                name,
                wanted.onUnavailable() != OnUnavailable.STALE
                        ? wanted
                        : new ResultMode(wanted.values(), OnUnavailable.MISS),
                outage);

        if (wanted.onUnavailable() == OnUnavailable.STALE) {
            warnOnce("uses on-unavailable=miss instead of stale: Hibernate would write old rows back");
        }
    }

    @Override
    public Availability availability() {
        return availability;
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
        if (availability.note(failure)) {
            return availability.toleratesRead(failure);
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

    /** Returns the end of a change that an outage has postponed. */
    CompletableFuture<?> postponed() {
        return availability.rollsBack()
                ? CompletableFuture.failedFuture(Availability.notSent())
                : CompletableFuture.completedFuture(false);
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
            if (tolerates(consequence, e) && !(consequence.equals(NOT_EVICTED) && availability.failsChange(e))) {
                return null;
            }
            throw Failures.cause(e) instanceof RuntimeException unavailable ? unavailable : e;
        }
    }
}
