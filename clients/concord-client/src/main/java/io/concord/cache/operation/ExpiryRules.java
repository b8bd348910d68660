package io.concord.cache.operation;

import io.concord.cache.setup.CacheSetup;
import io.concord.core.model.Expiry;
import io.concord.core.model.Limits;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import javax.cache.expiry.AccessedExpiryPolicy;
import javax.cache.expiry.CreatedExpiryPolicy;
import javax.cache.expiry.Duration;
import javax.cache.expiry.EternalExpiryPolicy;
import javax.cache.expiry.ExpiryPolicy;
import javax.cache.expiry.ModifiedExpiryPolicy;
import javax.cache.expiry.TouchedExpiryPolicy;
import org.jspecify.annotations.Nullable;

/**
 * Translates an expiry policy (JSR-107 §7) for the store. An empty result means that the entry expires at once. If the policy
 * throws, a new entry never expires, and an existing one keeps its time to live.
 *
 * <p>A standard policy is asked once, a policy of the application for each operation. Durations count in the cluster's time. A
 * read with an access expiry goes through the log like a write. If a read or an update lets an entry expire at once, the entry is
 * removed, and listeners get a removal.
 */
public final class ExpiryRules {
    private static final System.Logger LOG = System.getLogger(ExpiryRules.class.getName());
    private static final Set<Class<?>> STANDARD = Set.of(
            EternalExpiryPolicy.class,
            CreatedExpiryPolicy.class,
            ModifiedExpiryPolicy.class,
            AccessedExpiryPolicy.class,
            TouchedExpiryPolicy.class);

    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private volatile ExpiryPolicy policy;
    private volatile boolean fixed;

    public ExpiryRules(ExpiryPolicy policy) {
        use(policy);
    }

    void warnOnce(String message) {
        if (logged.add(message)) {
            LOG.log(System.Logger.Level.WARNING, message);
        }
    }

    public void use(ExpiryPolicy policy) {
        this.policy = policy;
        this.fixed = STANDARD.contains(policy.getClass())
                && forCreation().isPresent()
                && forUpdate().isPresent()
                && forAccess().isPresent();
    }

    /**
     * Returns whether the policy is a standard one, so that its answers do not depend on the entry, and lets no entry expire at
     * once.
     */
    public boolean isFixed() {
        return fixed;
    }

    /** Returns the expiry of a new entry. Without a policy, that is the default of the entry's namespace. */
    public Optional<Expiry> forCreation() {
        if (CacheSetup.isUnset(policy)) {
            return Optional.of(Expiry.byDefault());
        }
        return term(policy::getExpiryForCreation, Duration.ETERNAL);
    }

    public Optional<Expiry> forUpdate() {
        return term(policy::getExpiryForUpdate, null);
    }

    public Optional<Expiry> forAccess() {
        return term(policy::getExpiryForAccess, null);
    }

    /** Returns the expiry for a write to an entry in this state. */
    public Optional<Expiry> forWrite(EntryState<?> state) {
        return state.isPresent() ? forUpdate() : forCreation();
    }

    /** Returns the expiry that a fixed policy gives to a write, whether or not there is an entry. */
    Expiry fixedForWrite() {
        var creation = forCreation().orElseThrow();
        var update = forUpdate().orElseThrow();
        return update.equals(Expiry.kept()) ? Expiry.keptOr(creation) : update;
    }

    /** Returns the expiry that a fixed policy gives to an entry that is read; empty if reads do not change it. */
    Optional<Expiry> fixedForAccess() {
        var eternal =
                forCreation().equals(Optional.of(Expiry.never())) && forUpdate().equals(forCreation());
        return forAccess()
                .filter(expiry -> !expiry.equals(Expiry.kept()) && !(eternal && expiry.equals(Expiry.never())));
    }

    private static Optional<Expiry> term(Supplier<@Nullable Duration> duration, @Nullable Duration otherwise) {
        return term(evaluated(duration, otherwise));
    }

    // Justification: the specification demands a default if a policy throws.
    @SuppressWarnings("CatchAndPrintStackTrace")
    private static @Nullable Duration evaluated(Supplier<@Nullable Duration> duration, @Nullable Duration otherwise) {
        try {
            return duration.get();
        } catch (RuntimeException e) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "an expiry policy failed; a new entry never expires, an existing one keeps its time to live",
                    e);
            return otherwise;
        }
    }

    private static Optional<Expiry> term(@Nullable Duration duration) {
        if (duration == null) {
            return Optional.of(Expiry.kept());
        }
        if (duration.isEternal()) {
            return Optional.of(Expiry.never());
        }
        if (duration.isZero()) {
            return Optional.empty();
        }
        var millis = duration.getTimeUnit().toMillis(duration.getDurationAmount());
        return Optional.of(millis > Limits.TTL_MILLIS_MAX ? Expiry.never() : Expiry.after(Math.max(1, millis)));
    }
}
