package io.concord.server.raft.node;

import io.concord.core.model.Escaped;
import io.concord.core.protocol.ErrorCode;
import io.concord.raft.consensus.Proposed;
import io.concord.raft.replica.ProposalOutcome;
import io.concord.raft.replica.Replica;
import io.concord.server.raft.requests.PauseWatch;
import io.concord.server.service.ClusterControl;
import io.concord.server.service.Deadline;
import io.concord.server.service.IndeterminateException;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.UnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Carries out an operator's commands on the replica, and hands over leadership before the node stops. */
final class RaftControl implements ClusterControl {
    private static final int HAND_OVER_ELECTIONS_MAX = 2;

    /** A change of the membership or the format level, carried out by the replica. */
    private interface Change {
        Proposed on(Replica replica, long now, Consumer<ProposalOutcome> whenDecided);
    }

    private final ReplicaThread thread;
    private final RaftCluster cluster;
    private final ScheduledExecutorService timers;
    private final Executor answers;
    private final PauseWatch pauses;

    /** @param pauses detects pauses of this process; a change whose request may have waited in one is refused */
    RaftControl(
            ReplicaThread thread,
            RaftCluster cluster,
            ScheduledExecutorService timers,
            Executor answers,
            PauseWatch pauses) {
        this.thread = thread;
        this.cluster = cluster;
        this.timers = timers;
        this.answers = answers;
        this.pauses = pauses;
    }

    @Override
    public CompletionStage<Void> promote(String id, Deadline deadline) {
        return change((replica, now, whenDecided) -> replica.promote(id, now, whenDecided), deadline);
    }

    @Override
    public CompletionStage<Void> remove(String id, Deadline deadline) {
        return change((replica, now, whenDecided) -> replica.remove(id, now, whenDecided), deadline);
    }

    @Override
    public CompletionStage<Void> finishUpgrade(Deadline deadline) {
        return change((replica, now, whenDecided) -> replica.raiseFormatLevel(now, whenDecided), deadline);
    }

    @Override
    public CompletionStage<Long> snapshot(Deadline deadline) {
        var done = new CompletableFuture<Long>();
        offer(done, (replica, now) -> replica.snapshot(done));
        expire(done, deadline, "the snapshot is not on disk yet; it is still being written");
        return answered(done.exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                failure instanceof IOException disk
                        ? UnavailableException.notNow("the snapshot could not be written (" + disk.getMessage()
                                + "); check the disk and its free space")
                        : failure)));
    }

    @Override
    public CompletionStage<Optional<String>> handOver() {
        var successor = new CompletableFuture<Optional<String>>();
        offer(successor, (replica, now) -> successor.complete(replica.handOver(now)));
        return answered(successor);
    }

    /**
     * Hands over leadership, if this node leads, and waits until it no longer does. Not for long, because the node stops anyway.
     */
    void handOverBeforeStop(Duration electionTimeout) {
        if (!cluster.leads()) {
            return;
        }
        try {
            var timeoutMillis = electionTimeout.toMillis() * HAND_OVER_ELECTIONS_MAX;
            var successor = handOver().toCompletableFuture().get(timeoutMillis, TimeUnit.MILLISECONDS);
            if (successor.isPresent()) {
                awaitEndOfLeadership(timeoutMillis);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The node stops anyway; the other members elect a leader when it is gone.
        }
    }

    private void awaitEndOfLeadership(long timeoutMillis) throws InterruptedException {
        var over = new CountDownLatch(1);
        var watch = timers.scheduleWithFixedDelay(
                () -> {
                    if (!cluster.leads()) {
                        over.countDown();
                    }
                },
                0,
                2,
                TimeUnit.MILLISECONDS);
        over.await(timeoutMillis, TimeUnit.MILLISECONDS);
        watch.cancel(false);
    }

    private CompletionStage<Void> change(Change change, Deadline deadline) {
        var result = new CompletableFuture<Void>();
        if (!cluster.leads()) {
            return CompletableFuture.failedFuture(UnavailableException.notNow("this node is not the leader; ask "
                    + cluster.status()
                            .leader()
                            .map(id -> "'" + id + "', the leader")
                            .orElse("again later")));
        }
        offer(result, (replica, now) -> {
            var late = late(deadline);
            if (late.isPresent()) {
                result.completeExceptionally(late.get());
                return;
            }
            var proposed = change.on(replica, now, outcome -> conclude(result, outcome));
            if (proposed.refusal() != null) {
                // The refusal contains the member's id as the caller sent it.
                result.completeExceptionally(new RequestFailure(ErrorCode.CONFLICT, Escaped.text(proposed.refusal())));
            }
        });
        expire(result, deadline, "the change is not committed yet; check the members before you retry");
        return answered(result);
    }

    /** Returns why it is too late for a change; empty if its caller still waits. */
    private Optional<UnavailableException> late(Deadline deadline) {
        return deadline.hasPassed()
                ? Optional.of(UnavailableException.notNow("this node could not begin in time. Nothing happened; retry"))
                : pauses.refusal(deadline);
    }

    /**
     * Returns a stage whose callbacks run on the threads for answers. They write responses, which must not hold up the replica's
     * thread: the hand-over itself needs it.
     */
    private <T> CompletionStage<T> answered(CompletableFuture<T> result) {
        return result.whenCompleteAsync((done, failure) -> {}, answers);
    }

    private void expire(CompletableFuture<?> result, Deadline deadline, String message) {
        var expiry = timers.schedule(
                () -> result.completeExceptionally(new IndeterminateException(message)),
                Math.max(0, deadline.remainingMillis()),
                TimeUnit.MILLISECONDS);
        result.whenComplete((done, failure) -> expiry.cancel(false));
    }

    private static void conclude(CompletableFuture<Void> result, ProposalOutcome outcome) {
        if (outcome instanceof ProposalOutcome.Applied) {
            result.complete(null);
        } else {
            result.completeExceptionally(new IndeterminateException(
                    "leadership was lost during the change; check the members before you retry"));
        }
    }

    private void offer(CompletableFuture<?> result, ReplicaThread.Job job) {
        if (!thread.offer(job)) {
            result.completeExceptionally(
                    UnavailableException.notNow("this node is stopping or overloaded; retry later"));
        }
    }
}
