package io.concord.client;

import io.concord.core.protocol.Durations;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.QueryParameters;
import io.concord.jcache.transport.Request;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request for a lock. It continues until this client holds the lock or has certainly left the queue. Otherwise the client could
 * renew a lock that its caller does not know of.
 */
final class Claim {
    /** Longest time to wait for one answer. A connection that is lost without notice is given up then. */
    private static final Duration ANSWER_MAX = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final ConcordClient client;
    private final LockQueue queue;
    private final Request request;
    private final Term term;
    private final long beganNanos = System.nanoTime();
    private final Duration wait;
    private final CompletableFuture<HeldLock> result = new CompletableFuture<>();
    private volatile @Nullable Place place;
    private volatile boolean hasNewLease;

    /** How long a lock exists without its holder. */
    sealed interface Term {
        /** The lock ends with a lease. If that is lost, the supplier returns another one. */
        record Leased(Supplier<CompletableFuture<KeptLease>> lease) implements Term {}

        /** The lock expires this time after the caller has acquired it. The caller joins the queue for one minute at a time. */
        record Fixed(Duration ttl) implements Term {}
    }

    /** @param request asks for the lock; without its term and the time to wait */
    Claim(ConcordClient client, LockQueue queue, Request request, Term term, Duration wait) {
        this.client = client;
        this.queue = queue;
        this.request = request;
        this.term = term;
        this.wait = wait;
    }

    /** Joins the queue. The future can be cancelled. */
    CompletableFuture<HeldLock> begin() {
        var open = client.registrations().add(() -> {
            boolean isWaiting = !result.isDone() && result.completeExceptionally(ConcordClient.closed());
            var waiting = place;
            // The client ends its leases, and with them their places.
            return isWaiting && term instanceof Term.Fixed && waiting != null
                    ? waiting.ask()
                    : CompletableFuture.completedFuture(null);
        });
        result.whenComplete((lock, failure) -> {
            open.end();
            var waiting = place;
            if (result.isCancelled() && waiting != null) {
                waiting.ask();
            }
        });
        join();
        return result;
    }

    private void join() {
        var left = left(beganNanos, wait);
        if (result.isDone()) {
            return;
        }
        if (term instanceof Term.Fixed fixed) {
            join(new Place(left.compareTo(ANSWER_MAX) < 0 ? left : ANSWER_MAX, fixed.ttl(), null));
        } else if (term instanceof Term.Leased leased) {
            leased.lease().get().whenComplete((lease, thrown) -> {
                if (thrown == null) {
                    join(new Place(left, Duration.ZERO, lease));
                } else if (Waiting.causeOf(thrown) instanceof RefusedException || left.isZero()) {
                    result.completeExceptionally(Waiting.causeOf(thrown));
                } else {
                    client.later(PAUSE, this::join);
                }
            });
        }
    }

    private void join(Place next) {
        place = next;
        next.ask();
    }

    /** Returns the rest of a time to wait; zero if the caller does not wait any more. */
    private Duration left(long sinceNanos, Duration time) {
        var left = time.minusNanos(System.nanoTime() - sinceNanos);
        return left.isNegative() || result.isDone() ? Duration.ZERO : left;
    }

    /** A place in the queue, which all requests with the same id share. */
    private final class Place {
        private final long joinedNanos = System.nanoTime();
        /** The same moment on the clock for times to live. */
        private final long bornNanos = client.nanoTime();

        private final String id = client.connection().newRequestId();
        private final Duration timeout;
        private final @Nullable KeptLease lease;

        /**
         * Without a lease: how long the cluster keeps the place after the first request, which is the maximum wait plus the time to
         * live.
         */
        private final Duration whole;

        private volatile boolean isIndeterminate;

        /** @param ttl of a lock without a lease */
        Place(Duration timeout, Duration ttl, @Nullable KeptLease lease) {
            this.timeout = timeout;
            this.lease = lease;
            this.whole = timeout.plus(ttl).truncatedTo(ChronoUnit.MILLIS);
        }

        /** Asks for the lock. If the caller does not wait any more, leaves the queue. Completes when the cluster has answered. */
        CompletableFuture<?> ask() {
            var left = left(joinedNanos, timeout).truncatedTo(ChronoUnit.MILLIS);
            // The sum of both times is always the same, because a request with the same id must be the same.
            var asking = lease == null
                    ? request.with(QueryParameters.TTL, whole.minus(left))
                    : request.with(QueryParameters.LEASE, lease.id());
            return client.ask(asking.with(QueryParameters.WAIT, left)
                            .withHeader(Headers.IDEMPOTENCY_KEY, id)
                            .heldFor(left.compareTo(ANSWER_MAX) < 0 ? left : ANSWER_MAX))
                    .thenCompose(answer -> hold(new Holding(client, queue, answer, lease, bornNanos + whole.toNanos())))
                    .exceptionally(thrown -> {
                        failed(Waiting.causeOf(thrown), left);
                        return null;
                    });
        }

        /** Passes the lock to the caller. If the caller has gone, releases it, and completes when that is done. */
        private CompletableFuture<?> hold(Holding lock) {
            lock.begin();
            var isHeld = lock.isHeld();
            if (isHeld && result.complete(lock)) {
                return CompletableFuture.completedFuture(null);
            }
            var released = lock.closeAsync().exceptionally(failure -> false);
            if (!isHeld) {
                // The process was paused after the cluster had answered.
                gone(new RefusedException(ErrorCode.LOCK_LOST.code(), "the " + queue.subject() + " was lost"));
            }
            return released;
        }

        private void failed(Throwable failure, Duration left) {
            isIndeterminate |= failure instanceof IndeterminateException;
            if (RefusedException.is(failure, ErrorCode.LOCK_HELD, ErrorCode.LOCK_LOST, ErrorCode.LEASE_NOT_FOUND)) {
                gone(failure);
            } else if (failure instanceof RefusedException || !(failure instanceof ConcordException)) {
                result.completeExceptionally(failure);
            } else {
                if (left.isZero()) {
                    result.completeExceptionally(new UnavailableException(
                            "the request for the " + queue.subject() + " is withdrawn: " + failure.getMessage(),
                            failure));
                }
                if (!left.isZero() || (isIndeterminate && mayHold())) {
                    client.later(PAUSE, this::ask);
                }
            }
        }

        /** Ends the claim, or joins the queue again: the place is gone with its lease, or after its time to wait. */
        private void gone(Throwable refusal) {
            var isLeaseLost = lease != null && RefusedException.is(refusal, ErrorCode.LEASE_NOT_FOUND);
            if (lease != null && isLeaseLost) {
                lease.lose();
            }
            if (!left(beganNanos, wait).isZero()) {
                client.later(PAUSE, Claim.this::join);
            } else if (isLeaseLost && !hasNewLease) {
                // The lock may be free, although the caller does not wait for it.
                hasNewLease = true;
                join();
            } else if (RefusedException.is(refusal, ErrorCode.LOCK_HELD)) {
                result.completeExceptionally(refusal);
            } else {
                result.completeExceptionally(new RefusedException(
                        ErrorCode.LOCK_HELD.code(),
                        "the " + queue.subject() + " was not free within " + Durations.text(wait)
                                + "; wait longer, or ask again later"));
            }
        }

        private boolean mayHold() {
            return lease == null ? client.nanoTime() - bornNanos < whole.toNanos() : lease.isAlive();
        }
    }
}
