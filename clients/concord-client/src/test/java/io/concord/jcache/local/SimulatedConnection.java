package io.concord.jcache.local;

import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOperation.Changes;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.jcache.api.IndeterminateException;
import io.concord.jcache.api.RefusedException;
import io.concord.transport.StoreConnection;
import io.concord.transport.WatchObserver;
import io.concord.transport.runtime.Timer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The transport and the clock of one instance. The clock is up to 0.9 % slow. */
final class SimulatedConnection implements StoreConnection, Timer {
    private static final long TIMEOUT_MILLIS = 5_000;
    private static final long ATTEMPT_MILLIS = 1_000;

    long cutOffUntil;

    /** Until then, only the answers to waiting requests are lost. */
    long deafUntil;

    long slowUntil;

    /** Until then, the instance reaches only the follower, which is cut off from the leader. */
    long inMinorityUntil;

    private final World world;
    private final SimulatedMembers members;
    private final long originNanos;
    private final long nanosPerMilli;
    private final RuntimeException timedOut = new IndeterminateException("no answer in time", null);
    private final Map<List<Namespace>, CompletableFuture<Outcome>> lastReads = new HashMap<>();
    private long pausedUntil;
    private long frozenMillis;
    private long stamp;

    SimulatedConnection(World world, SimulatedMembers members) {
        this.world = world;
        this.members = members;
        this.originNanos = world.random.nextLong();
        this.nanosPerMilli = 1_000_000 - world.random.nextInt(9_000);
    }

    boolean isPaused() {
        return world.now < pausedUntil;
    }

    void pause(long millis) {
        if (!isPaused()) {
            pausedUntil = world.now + millis;
            frozenMillis += world.has(Bug.CLIENT_CLOCK_STOPS) ? millis : 0;
        }
    }

    /** After a pause, the threads of an instance wake in any order. */
    void later(long millis, Runnable task) {
        world.after(millis, () -> {
            if (isPaused()) {
                later(pausedUntil - world.now + world.random.nextInt(50), task);
            } else {
                task.run();
            }
        });
    }

    @Override
    public Runnable after(long nanos, Runnable task) {
        var due = new ArrayList<>(List.of(task));
        later(nanos / nanosPerMilli + 1, () -> List.copyOf(due).forEach(Runnable::run));
        return due::clear;
    }

    @Override
    public CompletionStage<Outcome> changes(Changes request) {
        return ask(request, request.renews() ? ATTEMPT_MILLIS : ATTEMPT_MILLIS + SimulatedMembers.WAIT_MILLIS, 1);
    }

    @Override
    public CompletionStage<Reply> read(BatchOperation.Read read) {
        var request = (Changes) read;
        return lastReads
                .compute(
                        request.namespaces(),
                        (caches, last) -> world.has(Bug.EARLIER_RENEWAL_SERVES) && last != null && !last.isDone()
                                ? last
                                : ask(request, ATTEMPT_MILLIS, 2))
                .thenApply(Reply::first);
    }

    private CompletableFuture<Outcome> ask(Changes request, long attemptMillis, int attempts) {
        long confirmed = world.has(Bug.CONFIRM_CONNECTION_STAMP) ? stamp : request.seen();
        return send(attemptMillis, attempts, answer -> {
            if (world.now < inMinorityUntil) {
                if (!request.renews()) {
                    members.read(members.follower, request, answer);
                }
                return;
            }
            members.confirm(request, confirmed);
            members.read(anyMember(), request, outcome -> {
                if (world.has(Bug.PUBLISH_BEFORE_DROP)) {
                    members.confirm(request, ((BatchOutcome.Changed) outcome).stamp());
                }
                if (request.renews() || world.now >= deafUntil) {
                    answer.accept(outcome);
                }
            });
        });
    }

    @Override
    public CompletionStage<Reply> write(DataOperation.Change change) {
        var command = members.command(change, TIMEOUT_MILLIS - 1);
        return send(
                        ATTEMPT_MILLIS,
                        TIMEOUT_MILLIS / ATTEMPT_MILLIS,
                        answer -> members.write(anyMember(), command, answer))
                .thenApply(this::reply);
    }

    private Reply reply(Outcome outcome) {
        if (outcome instanceof Refusal.NamespaceMissing) {
            throw new RefusedException(ErrorCode.NAMESPACE_NOT_FOUND.code(), "there is no such namespace");
        }
        if (outcome instanceof Refusal.DeadlinePassed) {
            throw timedOut;
        }
        return Reply.first(
                world.has(Bug.PUT_TAKES_LATER_STAMP) && outcome instanceof DataOutcome.Stamped put
                        ? new DataOutcome.Stamped(put.revision(), put.existed(), stamp, put.unchanged())
                        : outcome);
    }

    private SimulatedMembers.Member anyMember() {
        return world.random.nextBoolean() ? members.leader : members.follower;
    }

    private CompletableFuture<Outcome> send(long attemptMillis, long attempts, Consumer<Consumer<Outcome>> member) {
        var result = new CompletableFuture<Outcome>();
        Consumer<Outcome> answer = outcome -> {
            long newest = members.stamp();
            transmit(() -> later(world.now < slowUntil ? world.random.nextInt(950) : 0, () -> {
                stamp = Math.max(stamp, newest);
                result.complete(outcome);
            }));
        };
        for (int i = 0; i < attempts; i++) {
            later(i * attemptMillis, () -> {
                if (!result.isDone()) {
                    transmit(() -> member.accept(answer));
                }
            });
        }
        later(attempts * attemptMillis, () -> result.completeExceptionally(timedOut));
        return result;
    }

    private void transmit(Runnable arrival) {
        if (world.now >= cutOffUntil) {
            world.send(arrival);
        }
    }

    @Override
    public long stamp() {
        return stamp;
    }

    @Override
    public long nanoTime() {
        return originNanos + (world.now - frozenMillis) * nanosPerMilli;
    }

    @Override
    public StoreConnection.Subscription watch(Namespace namespace, WatchObserver observer) {
        throw new UnsupportedOperationException("a local cache does not watch");
    }

    @Override
    public void close() {
        cutOffUntil = Long.MAX_VALUE;
    }
}
