package io.concord.client.internal.locks;

import static io.concord.spi.Failures.cause;

import io.concord.client.LeaderListener;
import io.concord.client.Registration;
import io.concord.client.internal.call.Waiting;
import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A candidate of an election. It asks for the leadership again after each {@link Term}, until it is closed. */
final class Campaign implements Registration {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Coordinator coordinator;
    private final LockQueue queue;
    private final Claim.Lifetime lifetime;
    private final LeaderListener listener;
    private final LockHost.TermThread thread;

    // Guarded by this.
    private @Nullable Claim claim;
    private @Nullable Term term;
    private boolean closed;
    private String lastFailure = "";

    Campaign(Coordinator coordinator, LockQueue queue, Claim.Lifetime lifetime, LeaderListener listener) {
        this.coordinator = coordinator;
        this.queue = queue;
        this.lifetime = lifetime;
        this.listener = listener;
        this.thread = coordinator.host().termThread(queue.subject());
    }

    void begin() {
        if (coordinator.add(this)) {
            stand();
        } else {
            end();
        }
    }

    private void stand() {
        var next = new Claim(coordinator, queue, lifetime, Claim.WAIT_MAX);
        synchronized (this) {
            if (closed) {
                return;
            }
            claim = next;
        }
        next.begin().whenComplete((lock, failure) -> {
            if (failure == null) {
                lead(next);
            } else {
                standLater(cause(failure));
            }
        });
    }

    private void lead(Claim held) {
        var next = new Term(coordinator, held, listener, thread);
        boolean isWanted;
        synchronized (this) {
            isWanted = !closed;
            lastFailure = "";
            term = isWanted ? next : term;
        }
        if (!isWanted) {
            held.closeAsync();
            return;
        }
        next.stopped().thenRun(() -> coordinator.host().after(next.hasFailed() ? PAUSE_NANOS : 0, this::stand));
        next.begin();
    }

    private void standLater(Throwable failure) {
        var message = String.valueOf(failure.getMessage());
        synchronized (this) {
            if (closed) {
                return;
            }
            if (!message.equals(lastFailure)) {
                coordinator
                        .host()
                        .log(
                                Level.WARNING,
                                "a candidate of the " + queue.subject() + " tries again after a failure",
                                failure);
            }
            lastFailure = message;
        }
        coordinator.host().after(PAUSE_NANOS, this::stand);
    }

    /** Ends the candidacy. Completes when its last term has stopped. */
    CompletableFuture<?> end() {
        Claim last;
        CompletableFuture<Void> stopped;
        synchronized (this) {
            closed = true;
            last = claim;
            stopped = term == null ? CompletableFuture.completedFuture(null) : term.stopped();
        }
        if (last != null) {
            last.resign();
        }
        // Also a function that has closed its leadership itself, and has gone on.
        Optional.ofNullable(term()).ifPresent(Term::interruptStart);
        return stopped.thenRun(() -> {
            thread.close();
            coordinator.remove(this);
        });
    }

    /** Ends the term if it has this lease. Completes when it has stopped. */
    CompletableFuture<?> endTermOf(long leaseId) {
        var last = claim();
        var current = term();
        if (last == null
                || current == null
                || last.leaseId() != leaseId
                || current.stopped().isDone()) {
            return CompletableFuture.completedFuture(null);
        }
        last.resign();
        return current.stopped();
    }

    /** See {@link Term#told}. */
    CompletableFuture<?> told() {
        var current = term();
        return current == null || current.stopped().isDone() ? CompletableFuture.completedFuture(null) : current.told();
    }

    boolean isInTerm() {
        var current = term();
        return current != null && current.isInside();
    }

    @Override
    public void close() {
        var stopped = end();
        var last = claim();
        if (!isInTerm()) {
            Waiting.quietly(
                    last == null ? stopped : CompletableFuture.allOf(stopped, last.cleanedUp()), coordinator.timeout());
        }
    }

    private synchronized @Nullable Claim claim() {
        return claim;
    }

    private synchronized @Nullable Term term() {
        return term;
    }
}
