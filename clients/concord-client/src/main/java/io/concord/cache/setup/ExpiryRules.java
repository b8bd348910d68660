package io.concord.cache.setup;

import io.concord.core.model.Expiry;
import io.concord.core.model.Limits;
import io.concord.settings.SettingType;
import java.time.Duration;
import java.util.Optional;

/**
 * Says when the values of a cache expire. A local value can have a time to live and a time to idle. An entry in the cluster has one time,
 * which each operation sets or keeps; an empty result means that the entry expires at once.
 */
public interface ExpiryRules {
    /** Entries get the default of their namespace, and local values stay. */
    ExpiryRules UNSET = new ExpiryRules() {
        @Override
        public Optional<Expiry> forCreation() {
            return Optional.of(Expiry.byDefault());
        }

        @Override
        public Optional<Expiry> forUpdate() {
            return Optional.of(Expiry.kept());
        }

        @Override
        public Optional<Expiry> forAccess() {
            return forUpdate();
        }
    };

    /**
     * The times after the last write and the last use. With both times, an entry in the cluster has the shorter one as its time to live.
     * {@link SettingType#NEVER} stands for none.
     */
    record Times(Duration timeToLive, Duration timeToIdle) implements ExpiryRules {
        public static Times toLive(Duration time) {
            return new Times(time, SettingType.NEVER);
        }

        public static Times toIdle(Duration time) {
            return new Times(SettingType.NEVER, time);
        }

        boolean hasBoth() {
            return isFinite(timeToLive) && isFinite(timeToIdle);
        }

        @Override
        public Optional<Expiry> forCreation() {
            return after(timeToLive.compareTo(timeToIdle) < 0 ? timeToLive : timeToIdle);
        }

        @Override
        public Optional<Expiry> forUpdate() {
            return forCreation();
        }

        @Override
        public Optional<Expiry> forAccess() {
            return isFinite(timeToIdle) && !isFinite(timeToLive) ? after(timeToIdle) : Optional.of(Expiry.kept());
        }
    }

    Optional<Expiry> forCreation();

    Optional<Expiry> forUpdate();

    /** A read goes through the Raft log unless it keeps the expiry. */
    Optional<Expiry> forAccess();

    /** Returns whether the answers are always the same, and let no entry expire at once. */
    default boolean isFixed() {
        return true;
    }

    /** Returns the time to live of a new local value, which may be zero. */
    default Duration timeToLive() {
        var creation = forCreation();
        return creation.equals(forAccess()) ? SettingType.NEVER : timeOf(creation);
    }

    default Duration timeToIdle() {
        return timeOf(forAccess());
    }

    default Optional<Expiry> forWrite(boolean isUpdate) {
        return isUpdate ? forUpdate() : forCreation();
    }

    /** Returns the expiry that fixed rules give to a write, whether or not there is an entry. */
    default Expiry fixedForWrite() {
        var update = forUpdate().orElseThrow();
        return update.equals(Expiry.kept()) ? Expiry.keptOr(forCreation().orElseThrow()) : update;
    }

    /** Returns the expiry that fixed rules give to an entry that is read; empty if reads do not change it. */
    default Optional<Expiry> fixedForAccess() {
        return forAccess().filter(expiry -> !expiry.equals(Expiry.kept()));
    }

    /** Returns whether reads never change the time to live, and therefore need not go to the cluster. */
    default boolean ignoresReads() {
        return isFixed() && fixedForAccess().isEmpty();
    }

    static boolean isFinite(Duration time) {
        return time.toMillis() <= Limits.TTL_MILLIS_MAX;
    }

    static Optional<Expiry> after(Duration time) {
        return time.isZero()
                ? Optional.empty()
                : Optional.of(isFinite(time) ? Expiry.after(time.toMillis()) : Expiry.never());
    }

    private static Duration timeOf(Optional<Expiry> expiry) {
        return expiry.map(term ->
                        term instanceof Expiry.After after ? Duration.ofMillis(after.ttlMillis()) : SettingType.NEVER)
                .orElse(Duration.ZERO);
    }
}
