package io.concord.server.raft.peers;

import io.concord.raft.replica.ProposalOutcome;
import io.concord.raft.replica.ReplicaStatus;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Submits a command to the leader, once: to this node's own log if it leads, otherwise over the channel. It does not wait for a
 * former leader: when the leader changes, commands in flight to the old one become {@link Attempt.Lost} and are forgotten.
 */
public final class Submitter {
    /** The leader as this node sees it at one moment; {@code self} if it is this node. */
    private record Leadership(@Nullable String leader, long term, boolean self) {
        static final Leadership NONE = new Leadership(null, 0, false);
    }

    private record InFlight(Leadership leadership, CompletableFuture<Attempt> result) {}

    private final BiPredicate<byte[], Consumer<ProposalOutcome>> ownLog;
    private final Runnable reportCommits;
    private final PeerSender sender;
    private final Executor executor;
    private final LongConsumer commitNanos;
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, InFlight> inFlight = new ConcurrentHashMap<>();
    private volatile Leadership leadership = Leadership.NONE;

    /**
     * @param ownLog puts a command into this node's log and later reports its outcome; returns false if the log cannot take more
     *     commands now
     * @param reportCommits makes this node tell its followers of new commits without a delay; does not block
     * @param commitNanos receives how long a command took from this node's log until it was applied
     */
    public Submitter(
            BiPredicate<byte[], Consumer<ProposalOutcome>> ownLog,
            Runnable reportCommits,
            PeerSender sender,
            Executor executor,
            LongConsumer commitNanos) {
        this.ownLog = ownLog;
        this.reportCommits = reportCommits;
        this.sender = sender;
        this.executor = executor;
        this.commitNanos = commitNanos;
    }

    /**
     * Submits a command. The future completes normally or never, so the caller must cancel it at its own deadline. It may complete
     * on the replica's thread or on one of JGroups, so its callbacks must not wait.
     */
    public CompletableFuture<Attempt> submit(byte[] command) {
        var current = leadership;
        var leader = current.leader();
        if (leader == null) {
            return CompletableFuture.completedFuture(new Attempt.NotLeader());
        }
        var id = ids.incrementAndGet();
        var result = new CompletableFuture<Attempt>();
        inFlight.put(id, new InFlight(current, result));
        result.whenComplete((attempt, failure) -> inFlight.remove(id));
        if (current.self()) {
            submitLocally(command, () -> {}).thenAccept(result::complete);
        } else if (!sender.sendTo(leader, new PeerMessage.Submit(id, command))) {
            result.complete(new Attempt.NotLeader());
        }
        if (!leadership.equals(current)) {
            // The leader changed while the command was being registered, and leadershipChanged may have missed it.
            result.complete(new Attempt.Lost());
        }
        return result;
    }

    /** Handles a command from a peer that takes this node for the leader. */
    public void onSubmit(PeerMessage.Submit submit, UnaryOperator<byte[]> portable, Consumer<PeerMessage> reply) {
        // The peer's caller may read its write there at once, as a request for a lock does.
        submitLocally(submit.command(), reportCommits)
                .thenAcceptAsync(
                        attempt -> {
                            var sent = attempt instanceof Attempt.Applied applied
                                    ? new Attempt.Applied(applied.index(), portable.apply(applied.answer()))
                                    : attempt;
                            reply.accept(new PeerMessage.Answer(submit.id(), sent));
                        },
                        executor);
    }

    public void onAnswer(PeerMessage.Answer answer) {
        var entry = inFlight.get(answer.id());
        if (entry != null) {
            entry.result().complete(answer.attempt());
        }
    }

    /** Records a change of role, leader or term. Commands in flight to a former leader are lost. */
    public void leadershipChanged(ReplicaStatus status) {
        follow(new Leadership(status.leader(), status.term(), status.leads()));
    }

    /** Returns the member to which commands are sent now; null if there is none. */
    public @Nullable String leader() {
        return leadership.leader();
    }

    /** Reports all commands in flight as lost, and takes no more. */
    public void close() {
        follow(Leadership.NONE);
    }

    private void follow(Leadership now) {
        leadership = now;
        inFlight.values().stream()
                .filter(entry -> !entry.leadership().equals(now))
                .forEach(entry -> executor.execute(() -> entry.result().complete(new Attempt.Lost())));
    }

    /** @param whenApplied runs on the replica's thread, before the future completes */
    private CompletableFuture<Attempt> submitLocally(byte[] command, Runnable whenApplied) {
        var result = new CompletableFuture<Attempt>();
        var begin = System.nanoTime();
        var taken = ownLog.test(command, outcome -> {
            if (outcome instanceof ProposalOutcome.Applied) {
                commitNanos.accept(System.nanoTime() - begin);
                whenApplied.run();
            }
            result.complete(attempt(outcome));
        });
        if (!taken) {
            result.complete(new Attempt.Overloaded());
        }
        return result;
    }

    private static Attempt attempt(ProposalOutcome outcome) {
        if (outcome instanceof ProposalOutcome.Applied applied) {
            return new Attempt.Applied(
                    applied.index(), Objects.requireNonNull(applied.answer(), "a command has an answer"));
        }
        return outcome instanceof ProposalOutcome.Lost ? new Attempt.Lost() : new Attempt.NotLeader();
    }
}
