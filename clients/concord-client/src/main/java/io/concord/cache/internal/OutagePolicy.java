package io.concord.cache.internal;

import io.concord.jcache.api.Outage;
import io.concord.jcache.api.ResultMode;
import io.concord.jcache.api.ResultPolicy;
import io.concord.jcache.api.UnavailableException;
import io.concord.spi.Failures;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The rule for outages that all adapters share. Unless a cache has {@code on-unavailable=fail}, only the operations that are under way
 * when an outage begins wait in vain. After that, reads find nothing at once, and the engine resends the writes as evictions.
 *
 * <p>An instance with a valid lease has no outage: other instances have leases too, so its evictions must wait for them.
 */
public abstract class OutagePolicy implements ResultPolicy {
    protected final String name;
    private final ResultMode mode;
    private final Outage outage;
    private volatile BooleanSupplier isLeased = () -> false;

    /** Marks a failure that follows from a known outage, and so begins none. */
    private static final class NotSent extends Exception {
        private static final long serialVersionUID = 1;

        NotSent() {
            super("an earlier request has found no cluster", null, false, false);
        }
    }

    protected OutagePolicy(String name, ResultMode mode, Outage outage) {
        this.name = name;
        this.mode = mode;
        this.outage = outage;
    }

    @Override
    public final Optional<ResultMode> mode() {
        return Optional.of(mode);
    }

    @Override
    public final boolean isOffline() {
        return worksWithoutCluster() && isInOutage();
    }

    public final boolean worksWithoutCluster() {
        return !mode.needsCluster();
    }

    public final boolean isInOutage() {
        if (outage.isPresent() && isLeased.getAsBoolean()) {
            outage.ended();
        }
        return outage.isPresent();
    }

    /** Takes the engine's test of whether this instance has a valid lease. */
    public final void followLease(BooleanSupplier isValid) {
        isLeased = isValid;
    }

    /** Returns the failure of a change that is not tried during an outage. */
    public static UnavailableException notSent() {
        return new UnavailableException("the change was not sent: the cluster is unavailable", new NotSent());
    }

    /** Returns whether the failure is that of an outage, and the caller may continue without the cluster. */
    protected final boolean isToleratedOutage(Throwable failure) {
        return !mode.needsCluster() && noteOutage(failure);
    }

    /** Returns whether the failure is that of an outage, and records its beginning. */
    public final boolean noteOutage(Throwable failure) {
        return (isLeased.getAsBoolean() || Failures.cause(failure).getCause() instanceof NotSent)
                ? Outage.isTemporary(failure)
                : outage.explains(name, failure);
    }
}
