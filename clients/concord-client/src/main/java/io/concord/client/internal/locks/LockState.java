package io.concord.client.internal.locks;

import io.concord.client.IndeterminateException;
import io.concord.client.RefusedException;
import io.concord.client.UnavailableException;
import io.concord.client.internal.call.Failures;
import io.concord.client.internal.call.GiveBack;
import io.concord.core.protocol.Durations;
import io.concord.core.protocol.ErrorCode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One request for a lock, from the wait in its queue to its removal from the cluster. It has no thread and no clock: each method
 * takes the time in nanoseconds, and says through {@link Effects} what must happen. Not thread-safe.
 *
 * <pre>
 * WAITING ──► HELD ──► UNCERTAIN ──► LOST
 *    │         │ └────────────────────▲
 *    └─────────┴─────► RELEASED
 * </pre>
 *
 * <p>Phases never go back. In the last three, the request removes its entry from the cluster as soon as the application has {@link
 * #stopped}. One call to the cluster counts at a time; it has a number, and the answers to earlier calls are ignored.
 *
 * <p>For a lock without a lease, the cluster adds the waiting time to the time to live. So a second request shortens the time to
 * live after the grant. If another client releases such a lock, its holder finds that out only in {@code extend}.
 */
final class LockState {
    private static final Duration LEASED_WAIT_MAX = Duration.ofDays(1);

    /** The cluster's limit for a place without a lease. */
    private static final Duration UNLEASED_WAIT_MAX = Duration.ofMinutes(1);

    private static final long ASK_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** The cluster carries out a write up to two seconds after its timeout. */
    private static final long LATE_WRITE_NANOS = TimeUnit.SECONDS.toNanos(3);

    enum Phase {
        WAITING,
        HELD,
        /** The lease was not renewed in time. The cluster keeps the lock for the holder's time to stop. */
        UNCERTAIN,
        /** Another caller may hold the lock. */
        LOST,
        /** The caller has closed the lock or given up the request, or the request was refused. */
        RELEASED
    }

    /**
     * A place in the queue. All calls for it have one id, and describe the same entry.
     *
     * @param leaseId 0 if the entry has a time to live, which is that of the lock plus {@code timeout}
     * @param validity of the lease or of the entry
     */
    record Place(String id, long leaseId, Validity validity, long joinedNanos, Duration timeout, Duration ttl) {
        /** Returns the time to live for a call that waits this long. The cluster adds the two. */
        Duration ttlAfter(Duration wait) {
            return timeout.plus(ttl).minus(wait);
        }
    }

    /** The consequences of a change. An implementation must not call the state before the present call has returned. */
    interface Effects {
        /** Needs {@link #join}, or {@link #failed} if there is no lease. */
        void prepare(int call);

        /** Needs {@link #granted} or {@link #failed}. With no time to wait, the call leaves the queue unless it gets the lock. */
        void ask(int call, Place place, Duration wait);

        /** Sets the time to live of a granted lock. Needs {@link #trimmed} or {@link #failed}. */
        void trim(int call, long token, Duration ttl);

        /** Needs {@link #removed} or {@link #failed}. */
        void release(int call, long token);

        /** Removes a place whose lease is lost. Needs no answer. */
        void abandon(Place place);

        /** The cluster does not know this lease. */
        void leaseMissing(long leaseId);

        /** The caller gets the lock. */
        void hold();

        /** The caller does not get the lock. */
        void refuse(Throwable failure);

        /** The holder must stop. */
        void lose(String reason);

        /** The first attempt to remove the entry has ended, or none was needed. */
        void cleanedUp(boolean wasQueued, @Nullable Throwable failure);
    }

    private final String subject;
    private final Duration ttl;
    private final Duration wait;
    private final long waitEndNanos;
    private final Set<Safeguard> safeguards;
    private final Effects effects;

    private Phase phase = Phase.WAITING;
    private @Nullable Place place;
    private boolean mayBeQueued;
    private long token;
    private boolean hadLostLease;
    private int lateRemovals;

    /** Whether the application has got the lock and has not stopped. */
    private boolean isInUse;

    private int call;
    private boolean isCalling;
    private long nextCallNanos;
    private Validity.@Nullable Renewal trim;

    /** @param ttl zero for a lock that ends with a lease */
    LockState(String subject, Duration ttl, Duration wait, long now, Set<Safeguard> safeguards, Effects effects) {
        this.subject = subject;
        this.ttl = ttl;
        this.wait = wait;
        this.waitEndNanos = now + wait.toNanos();
        this.nextCallNanos = now;
        this.safeguards = safeguards;
        this.effects = effects;
    }

    Phase phase() {
        return phase;
    }

    /** Returns 0 until the cluster has granted the lock. */
    long token() {
        return token;
    }

    /** Returns the lease of the place; 0 if it has none. */
    long leaseId() {
        return place == null ? 0 : place.leaseId();
    }

    /** Returns for how long the caller certainly holds the lock; zero unless it is held. Needs a {@link #tick} with the same time. */
    Duration remaining(long now) {
        return phase == Phase.HELD ? Duration.ofNanos(Math.max(1, validity().endNanos() - now)) : Duration.ZERO;
    }

    /** Returns whether nothing more happens unless the application calls. */
    boolean isIdle() {
        return isOver() && (place == null || isInUse);
    }

    /** Returns when {@link #tick} has something to do. The lease watches the time of its locks. */
    OptionalLong dueNanos() {
        if (phase == Phase.HELD) {
            return leaseId() == 0 ? OptionalLong.of(validity().stopNanos()) : OptionalLong.empty();
        }
        return isCalling || isIdle() ? OptionalLong.empty() : OptionalLong.of(nextCallNanos);
    }

    /** Does what is due. Each other method ends with this. */
    void tick(long now) {
        if (phase == Phase.HELD && !validity().isSafe(now)) {
            lose(Phase.UNCERTAIN, leaseId() == 0 ? "its time to live is over" : "its lease was not renewed in time");
        }
        if (phase == Phase.UNCERTAIN && (place == null || now - validity().endNanos() >= 0)) {
            phase = Phase.LOST;
        }
        if (isCalling || now - nextCallNanos < 0 || phase == Phase.HELD || isIdle()) {
            return;
        }
        isCalling = true;
        call++;
        if (place == null) {
            effects.prepare(call);
        } else if (token == 0) {
            effects.ask(
                    call,
                    place,
                    isOver()
                            ? Duration.ZERO
                            : left(place.joinedNanos() + place.timeout().toNanos(), now));
        } else if (isOver()) {
            effects.release(call, token);
        } else {
            trim = validity().sent(ttl, now);
            effects.trim(call, token, ttl);
        }
    }

    /** @param lease null for a lock with a time to live */
    void join(int answered, String id, long leaseId, @Nullable Validity lease, long now) {
        if (accept(answered)) {
            var max = lease == null ? UNLEASED_WAIT_MAX : LEASED_WAIT_MAX;
            var left = left(waitEndNanos, now);
            var timeout = left.compareTo(max) < 0 ? left : max;
            var validity = lease == null ? new Validity(now, timeout.plus(ttl), Duration.ZERO) : lease;
            place = new Place(id, leaseId, validity, now, timeout, ttl);
        }
        tick(now);
    }

    void granted(int answered, long granted, long now) {
        if (accept(answered)) {
            token = granted;
            mayBeQueued = true;
            boolean needsTrim =
                    leaseId() == 0 && !place().timeout().isZero() && safeguards.contains(Safeguard.TRIM_TTL);
            if (!isOver() && !needsTrim) {
                hold(now);
            }
        }
        tick(now);
    }

    void trimmed(int answered, long now) {
        if (accept(answered)) {
            validity().confirm(Objects.requireNonNull(trim), now);
            hold(now);
        }
        tick(now);
    }

    void removed(int answered, boolean wasQueued, long now) {
        if (accept(answered)) {
            finish(wasQueued, null);
        }
        tick(now);
    }

    void failed(int answered, Throwable failure, long now) {
        if (accept(answered)) {
            if (Failures.isRefusal(failure, ErrorCode.LEASE_NOT_FOUND) && place != null) {
                effects.leaseMissing(leaseId());
            }
            if (place != null
                    && Failures.isRefusal(
                            failure, ErrorCode.LOCK_HELD, ErrorCode.LOCK_LOST, ErrorCode.LEASE_NOT_FOUND)) {
                placeGone(failure, now);
            } else if (isOver()) {
                removalFailed(failure, now);
            } else {
                requestFailed(failure, now);
            }
        }
        tick(now);
    }

    /** Handles the end of a lease. The cluster may still have it, so a waiting place must not block the queue. */
    void leaseEnded(long leaseId, String reason, long now) {
        if (leaseId == leaseId() && phase == Phase.HELD) {
            lose(now - validity().stopNanos() < 0 ? Phase.LOST : Phase.UNCERTAIN, reason);
        } else if (leaseId == leaseId() && phase == Phase.WAITING) {
            isCalling = false;
            if (now - validity().stopNanos() >= 0) {
                effects.abandon(place());
            }
            placeGone(new RefusedException(ErrorCode.LEASE_NOT_FOUND.code(), reason), now);
        }
        tick(now);
    }

    /** Handles the news that the cluster does not have the entry of the held lock. */
    void entryMissing(long now) {
        if (phase == Phase.HELD) {
            lose(Phase.LOST, "the cluster has ended it");
        }
        tick(now);
    }

    /** Notes that a held lock is about to get another time to live. Needs {@link #extended}. */
    Validity.Renewal extend(Duration next, long now) {
        var renewal = validity().sent(next, now);
        tick(now);
        return renewal;
    }

    /** Returns false if the caller cannot use the new time, because the lock has ended before the answer. */
    boolean extended(Validity.Renewal renewal, @Nullable Throwable failure, long now) {
        tick(now);
        if (place == null) {
            return false;
        }
        settle(renewal, failure, now);
        if (failure != null && Failures.isRefusal(failure, ErrorCode.LOCK_LOST)) {
            entryMissing(now);
        }
        tick(now);
        return phase == Phase.HELD || !validity().isSafe(now);
    }

    /** Ends the request or the lock. A lock stays in the cluster until {@link #stopped}. */
    void close(long now) {
        if (phase == Phase.WAITING) {
            // The call under way may wait for a day.
            mayBeQueued |= isCalling;
            isCalling = false;
            withdraw(now);
        } else if (phase == Phase.HELD) {
            phase = Phase.RELEASED;
        }
        tick(now);
    }

    /** Notes that the application does not use the lock any more. */
    void stopped(long now) {
        isInUse = false;
        close(now);
    }

    private boolean isOver() {
        return phase != Phase.WAITING && phase != Phase.HELD;
    }

    private boolean accept(int answered) {
        boolean isCurrent = isCalling && answered == call;
        isCalling &= !isCurrent;
        return isCurrent;
    }

    private void hold(long now) {
        if (validity().isSafe(now)) {
            phase = Phase.HELD;
            isInUse = true;
            effects.hold();
        } else {
            // The answer is too old: the process was paused, or the lease was not renewed.
            effects.release(0, token);
            placeGone(new RefusedException(ErrorCode.LEASE_NOT_FOUND.code(), "the lock has expired"), now);
        }
    }

    private void lose(Phase next, String reason) {
        phase = next;
        effects.lose(reason);
    }

    /** Joins the queue again if the caller still waits. */
    private void placeGone(Throwable refusal, long now) {
        place = null;
        token = 0;
        trim = null;
        mayBeQueued = false;
        if (isOver()) {
            finish(false, null);
        } else if (!left(waitEndNanos, now).isZero()) {
            nextCallNanos = now + ASK_PAUSE_NANOS;
        } else if (Failures.isRefusal(refusal, ErrorCode.LEASE_NOT_FOUND) && !hadLostLease) {
            // The lock may be free, so a caller that does not wait gets one more attempt.
            hadLostLease = true;
        } else {
            refuse(
                    Failures.isRefusal(refusal, ErrorCode.LOCK_HELD)
                            ? refusal
                            : new RefusedException(
                                    ErrorCode.LOCK_HELD.code(),
                                    "the " + subject + " was not free within " + Durations.text(wait)
                                            + "; wait longer, or ask again later"),
                    now);
        }
    }

    private void requestFailed(Throwable failure, long now) {
        if (trim != null) {
            settle(trim, failure, now);
        }
        // A token can be revoked while its request waits in the queue.
        mayBeQueued |=
                failure instanceof IndeterminateException || Failures.isRefusal(failure, ErrorCode.TOKEN_REVOKED);
        if (!GiveBack.isUnanswered(failure)) {
            refuse(failure, now);
        } else if (left(waitEndNanos, now).isZero()) {
            refuse(
                    new UnavailableException(
                            "the request for the " + subject + " is withdrawn: " + failure.getMessage(), failure),
                    now);
        } else {
            nextCallNanos = now + ASK_PAUSE_NANOS;
        }
    }

    /** Tries again for as long as the entry can last. The client may still renew its lease, and revokes a lost one. */
    private void removalFailed(Throwable failure, long now) {
        long lastNanos = Validity.later(
                validity().endNanos(),
                place().joinedNanos() + place().ttlAfter(Duration.ZERO).toNanos());
        boolean mayLast = now - (leaseId() == 0 ? lastNanos : validity().endNanos()) < 0;
        if (!mayLast && leaseId() == 0 && GiveBack.isUnanswered(failure)) {
            // The time of the cluster may stand still.
            mayLast = lateRemovals++ < GiveBack.RETRIES_MAX;
        }
        if (mayLast && safeguards.contains(Safeguard.WITHDRAW_UNTIL_CONFIRMED)) {
            effects.cleanedUp(false, failure);
            nextCallNanos = now + GiveBack.PAUSE.toNanos();
        } else {
            finish(false, failure);
        }
    }

    private void settle(Validity.Renewal renewal, @Nullable Throwable failure, long now) {
        if (failure == null) {
            validity().confirm(renewal, now);
        } else if (failure instanceof IndeterminateException) {
            validity().doubt(renewal, now + LATE_WRITE_NANOS);
        } else {
            validity().forget(renewal);
        }
    }

    private void refuse(Throwable failure, long now) {
        effects.refuse(failure);
        withdraw(now);
    }

    private void withdraw(long now) {
        phase = Phase.RELEASED;
        nextCallNanos = now;
        if (place == null || !mayBeQueued) {
            finish(false, null);
        }
    }

    private void finish(boolean wasQueued, @Nullable Throwable failure) {
        place = null;
        effects.cleanedUp(wasQueued, failure);
    }

    private Place place() {
        return Objects.requireNonNull(place, "the request has no place in the queue");
    }

    private Validity validity() {
        return place().validity();
    }

    /** Returns whole milliseconds, as the cluster takes them. */
    private static Duration left(long endNanos, long now) {
        return Duration.ofNanos(Math.max(0, endNanos - now)).truncatedTo(ChronoUnit.MILLIS);
    }
}
