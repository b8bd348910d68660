package io.concord.server.service.locks;

import io.concord.core.model.Entry;
import io.concord.core.state.KeyspaceView;
import io.concord.server.service.IndeterminateException;
import io.concord.server.service.NamedThreads;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The requests that wait at this node for their turn in a queue. After a commit, only those are woken whose entry holds the lock
 * now or is gone. {@link #signal} announces new commits and never blocks. Each commit is examined once.
 */
public final class Turns implements AutoCloseable {
    private static final long CHECK_MILLIS = 500;

    /** A waiting request, by the revision of its entry. */
    private record Waiter(LockName name, long token) {}

    private final Supplier<KeyspaceView> newest;
    private final Executor threads;
    private final Map<Waiter, CompletableFuture<Void>> waiting = new ConcurrentHashMap<>();

    /** Queues with a new waiter. A commit may have changed them since the waiter looked at them. */
    private final Queue<LockName> joined = new ConcurrentLinkedQueue<>();

    /** Not the timer of CompletableFuture, whose thread belongs to the whole JVM. After close, it drops its tasks. */
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, new NamedThreads("concord-lock-timer"), (task, pool) -> {});

    private final AtomicBoolean signalled = new AtomicBoolean();
    private volatile boolean closed;

    /** The newest revision that was examined. */
    private long seen;

    /**
     * @param newest returns what this node has applied
     * @param threads look at commits and go on with woken requests, which may write to a slow client
     */
    public Turns(Supplier<KeyspaceView> newest, Executor threads) {
        this.newest = newest;
        this.threads = threads;
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Announces that there may be a newer view. */
    public void signal() {
        if (!waiting.isEmpty() && signalled.compareAndSet(false, true)) {
            threads.execute(this::look);
        }
    }

    /**
     * Returns a future that completes when the entry holds the lock, when it is gone, or after this time. Fails if the same
     * request is sent again, which then waits in place of this one, and if the node stops.
     *
     * @param token revision of the waiting entry
     */
    CompletableFuture<Void> await(LockName name, long token, Duration time) {
        var waiter = new Waiter(name, token);
        var turn = new CompletableFuture<Void>();
        var before = waiting.put(waiter, turn);
        turn.whenComplete((done, failure) -> waiting.remove(waiter, turn));
        if (before != null) {
            before.completeExceptionally(new IndeterminateException(
                    "the same request was sent again, and waits for " + name + " in place of this one"));
        }
        if (closed) {
            turn.completeExceptionally(stopping());
        }
        joined.add(name);
        signal();
        var timeout = timer.schedule(() -> turn.complete(null), time.toMillis(), TimeUnit.MILLISECONDS);
        return turn.whenCompleteAsync((done, failure) -> timeout.cancel(false), threads);
    }

    /** Like {@link #await(LockName, long, Duration)}, but also ends soon after a condition holds that no commit announces. */
    CompletableFuture<Void> await(LockName name, long token, Duration time, BooleanSupplier condition) {
        var woken = await(name, token, time);
        var turn = waiting.get(new Waiter(name, token));
        var check = timer.scheduleWithFixedDelay(
                () -> {
                    if (turn != null && condition.getAsBoolean()) {
                        turn.complete(null);
                    }
                },
                CHECK_MILLIS,
                CHECK_MILLIS,
                TimeUnit.MILLISECONDS);
        return woken.whenComplete((done, failure) -> check.cancel(false));
    }

    KeyspaceView view() {
        return newest.get();
    }

    int waiting() {
        return waiting.size();
    }

    @Override
    public void close() {
        closed = true;
        waiting.values().forEach(turn -> turn.completeExceptionally(stopping()));
        timer.shutdownNow();
    }

    private static IndeterminateException stopping() {
        return new IndeterminateException(
                "this node is stopping; the request keeps its place in the queue if you send it"
                        + " again to another node, with the same Idempotency-Key");
    }

    private synchronized void look() {
        signalled.set(false);
        var view = newest.get();
        var changed = changedUntil(view);
        for (var name = joined.poll(); name != null; name = joined.poll()) {
            changed.add(name);
        }
        seen = view.revision();
        if (changed.isEmpty()) {
            return;
        }
        var blocked = new HashMap<LockName, Set<Long>>();
        waiting.forEach((waiter, turn) -> {
            if (changed.contains(waiter.name())
                    && !blocked.computeIfAbsent(waiter.name(), name -> blockedIn(view, name))
                            .contains(waiter.token())) {
                turn.complete(null);
            }
        });
    }

    /** Returns the queues that have changed since the last look: all, if the recent commits do not reach back that far. */
    private Set<LockName> changedUntil(KeyspaceView view) {
        if (seen + 1 < view.recentCommits().oldestRevision()) {
            return waiting.keySet().stream().map(Waiter::name).collect(Collectors.toCollection(HashSet::new));
        }
        var changed = new HashSet<LockName>();
        for (var commit : view.recentCommits().from(seen + 1)) {
            for (var event : commit) {
                LockName.of(event.key()).ifPresent(changed::add);
            }
        }
        return changed;
    }

    private static Set<Long> blockedIn(KeyspaceView view, LockName name) {
        var queue = LockQueue.in(view, name);
        var blocked = queue.entries().stream().map(Entry::revision).collect(Collectors.toSet());
        queue.holders().forEach(holder -> blocked.remove(holder.revision()));
        return blocked;
    }
}
