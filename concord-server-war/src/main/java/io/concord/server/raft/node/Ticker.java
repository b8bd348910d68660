package io.concord.server.raft.node;

import io.concord.core.command.Command;
import io.concord.core.command.Ticked;
import io.concord.core.operation.Reply;
import io.concord.core.state.Past;
import io.concord.raft.replica.ReplicaStatus;
import io.concord.server.service.Deadline;
import java.time.Clock;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Makes the leader advance the cluster's time in the log, which decides which entries have expired. A lost tick does no harm: the
 * next one carries a later time.
 */
final class Ticker {
    /** The time between two ticks. While there is a leader, an entry outlives its deadline by this at most. */
    static final long INTERVAL_MILLIS = 500;

    /** The part of the memory limit that the history may use. */
    private static final int HISTORY_PERCENT = 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Supplier<ReplicaStatus> status;
    private final BiFunction<Command, Deadline, CompletableFuture<Reply>> append;
    private final Supplier<Command.Tick> ticks;
    private final AtomicBoolean underWay = new AtomicBoolean();

    Ticker(
            Supplier<ReplicaStatus> status,
            BiFunction<Command, Deadline, CompletableFuture<Reply>> append,
            Supplier<Command.Tick> ticks) {
        this.status = status;
        this.append = append;
        this.ticks = ticks;
    }

    /**
     * Returns the next tick. It sets the history's share of memory if the state has another one.
     *
     * @param memoryBytesMax this member's own limit. The cluster's limit falls while a disk is full, and that must not cost history.
     */
    static Command.Tick tick(Clock clock, Past past, long memoryBytesMax) {
        long share = Math.max(1, memoryBytesMax / 100 * HISTORY_PERCENT);
        return new Command.Tick(
                clock.millis(),
                past.isKept() && past.bytesMax() != share ? OptionalLong.of(share) : OptionalLong.empty());
    }

    /** Writes ticks until everything that is due has expired. */
    static CompletableFuture<Void> expireAll(
            BiFunction<Command, Deadline, CompletableFuture<Reply>> append, Clock clock) {
        return append.apply(new Command.Tick(clock.millis()), Deadline.in(TIMEOUT))
                .thenCompose(
                        reply -> hasMore(reply) ? expireAll(append, clock) : CompletableFuture.completedFuture(null));
    }

    private static boolean hasMore(Reply reply) {
        return reply.outcome() instanceof Ticked ticked && ticked.more();
    }

    /** Writes a tick if this node leads and no other tick is under way. Called periodically. */
    void consider() {
        if (status.get().leads() && underWay.compareAndSet(false, true)) {
            append.apply(ticks.get(), Deadline.in(TIMEOUT)).whenComplete((reply, failure) -> {
                underWay.set(false);
                if (failure == null && hasMore(reply)) {
                    consider();
                }
            });
        }
    }
}
