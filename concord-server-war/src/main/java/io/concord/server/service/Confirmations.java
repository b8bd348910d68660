package io.concord.server.service;

import io.concord.core.model.Author;
import io.concord.core.operation.Invalidation;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.core.state.Dismissals.Heard;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Holds the answer to a write until each subscriber of its caches has confirmed the invalidation, or is removed. Confirmations
 * are only in memory, and each request of a subscriber repeats its last one. Thread-safe.
 */
public final class Confirmations {
    /** How long a batch waits. Its other operations wait with it. */
    public static final long BATCH_WAIT_MILLIS = 100;

    /** A subscriber has applied all invalidations up to the stamp. */
    public record Confirmation(long subscriber, long stamp) {}

    private final Map<Long, Heard> heard = new ConcurrentHashMap<>();
    private final ReplicatedLog log;
    private final Waits writers;
    private final Consumer<Confirmation> otherMembers;
    private volatile Set<Long> late = Set.of();
    private volatile boolean leads;

    /** @param otherMembers receives each confirmation that a client sends to this node */
    public Confirmations(ReplicatedLog log, Executor answers, Consumer<Confirmation> otherMembers) {
        this.log = log;
        this.writers = new Waits(log, answers);
        this.otherMembers = otherMembers;
        log.onApplied(writers::check);
    }

    /** Records the confirmation in a request, if the subscriber is the caller's. */
    void confirm(Author caller, BatchOperation.Changes request) {
        if (log.localView().subscriptions().find(request, caller).isPresent()) {
            share(new Confirmation(request.subscriber(), request.seen()));
        }
    }

    /** Most of these requests confirm only notices, which the other members need not know. Only the leader must hear of each renewal. */
    void confirm(Author caller, BatchOperation.Listen request) {
        boolean isNew = request.seen().stamp() > heardOf(request.subscriber()).stamp();
        if ((isNew || request.renews())
                && log.localView().subscriptions().find(request, caller).isPresent()) {
            var confirmation =
                    new Confirmation(request.subscriber(), request.seen().stamp());
            if (isNew || !leads) {
                share(confirmation);
            } else {
                count(confirmation);
            }
        }
    }

    /** Tells whether this member is the leader. */
    public void setLeads(boolean isLeader) {
        leads = isLeader;
    }

    private void share(Confirmation confirmation) {
        received(List.of(confirmation));
        otherMembers.accept(confirmation);
    }

    /** Records confirmations, which can be late or repeated. */
    public void received(List<Confirmation> confirmations) {
        confirmations.forEach(this::count);
        writers.check();
    }

    private void count(Confirmation one) {
        heard.merge(
                one.subscriber(),
                new Heard(one.stamp(), 1),
                (old, now) -> new Heard(Math.max(old.stamp(), now.stamp()), old.count() + 1));
    }

    public Heard heardOf(long subscriber) {
        return heard.getOrDefault(subscriber, Heard.NEVER);
    }

    /** Sets the subscribers for which batches no longer wait. */
    public void setLate(Set<Long> subscribers) {
        late = subscribers;
    }

    /** Forgets the subscribers that have ended. */
    public void prune() {
        heard.keySet().removeIf(id -> log.localView().subscriptions().find(id).isEmpty());
    }

    /** Completes when a reply may be sent. Fails as indeterminate at the deadline. */
    CompletionStage<Reply> held(Reply reply, Deadline deadline) {
        if (reply.invalidation().isEmpty()) {
            return CompletableFuture.completedFuture(reply);
        }
        return writers.until(() -> mayAnswer(reply), deadline.remainingMillis()).thenApply(confirmed -> {
            if (!confirmed) {
                throw unconfirmed();
            }
            return reply;
        });
    }

    /** Waits briefly for the invalidations of a batch, except for those that a late subscriber holds up. */
    CompletionStage<Boolean> awaitBriefly(List<Invalidation> invalidations, Deadline deadline) {
        return writers.until(
                () -> invalidations.stream().allMatch(one -> isConfirmed(one) || isHeldUp(one)),
                Math.min(BATCH_WAIT_MILLIS, deadline.remainingMillis()));
    }

    boolean mayAnswer(Reply reply) {
        return reply.invalidation().isEmpty()
                || isConfirmed(reply.invalidation().get());
    }

    static IndeterminateException unconfirmed() {
        return new IndeterminateException(BatchOutcome.Failed.UNCONFIRMED
                + ", so that cache may still return the old value. Retry with the same Idempotency-Key");
    }

    private boolean isConfirmed(Invalidation invalidation) {
        return log.localView()
                .subscriptions()
                .isConfirmed(invalidation, id -> heardOf(id).stamp());
    }

    private boolean isHeldUp(Invalidation invalidation) {
        var view = log.localView();
        return !late.isEmpty()
                && view.stamp() >= invalidation.stamp()
                && !view.subscriptions()
                        .isConfirmed(
                                invalidation,
                                id -> late.contains(id) ? heardOf(id).stamp() : Long.MAX_VALUE);
    }
}
