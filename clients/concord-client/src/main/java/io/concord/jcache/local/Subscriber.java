package io.concord.jcache.local;

import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Subscribe;
import io.concord.core.protocol.batch.BatchOutcome.Changed;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.local.SubscriberState.Sent;
import io.concord.jcache.near.Alarm;
import io.concord.jcache.operation.Stamps;
import io.concord.transport.StoreConnection;
import io.concord.transport.runtime.Timer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Receives the invalidations for the local caches of one connection. Gives a {@link SubscriberState} the time and the cluster's
 * answers, and sends its requests. It sends nothing until a cache asks. Thread-safe.
 */
public final class Subscriber implements Stamps.LocalValues, AutoCloseable {
    private static final CompletableFuture<Boolean> DONE = CompletableFuture.completedFuture(true);

    private final StoreConnection connection;
    private final Set<SubscriberSafeguard> safeguards;
    private final Stamps stamps;
    private final Set<LocalCache> refused = ConcurrentHashMap.newKeySet();
    private volatile long applied = Long.MAX_VALUE;

    // Guarded by this.
    private final Alarm alarm;
    private final Set<LocalCache> open = new LinkedHashSet<>();
    private CompletableFuture<Boolean> subscribing = DONE;
    private CompletableFuture<?> left = DONE;
    private CompletableFuture<?> applying = DONE;

    /** Each cluster has its own, so that a late answer of another cluster is recognized. */
    private volatile SubscriberState state;

    public Subscriber(StoreConnection connection, Timer timer) {
        this(connection, timer, EnumSet.allOf(SubscriberSafeguard.class));
    }

    Subscriber(StoreConnection connection, Timer timer, Set<SubscriberSafeguard> safeguards) {
        this.connection = connection;
        this.safeguards = safeguards;
        this.stamps = new Stamps(connection, this);
        this.alarm = new Alarm(timer, () -> step(now -> {}));
        this.state = newState();
        connection.onNewCluster(() -> step(now -> {
            state = newState();
            open.forEach(LocalCache::forgetCluster);
        }));
    }

    private SubscriberState newState() {
        return new SubscriberState(
                connection.newClientName(), safeguards, connection::clientStamp, connection.nanoTime());
    }

    StoreConnection connection() {
        return connection;
    }

    public Stamps stamps() {
        return stamps;
    }

    @Override
    public long applied() {
        return applied;
    }

    /** Callers share a request that is under way. If it was too early for one, the cache only refuses its load. */
    @Override
    public CompletionStage<?> applyAll() {
        var ended = new CompletableFuture<Boolean>();
        List<LocalCache> covered;
        synchronized (this) {
            covered = state.caches();
            if (covered.isEmpty() || !applying.isDone()) {
                return applying;
            }
            applying = ended;
        }
        validate(covered).whenComplete((valid, failure) -> ended.complete(true));
        return ended;
    }

    /** Returns a test of whether the cluster is still the present one. */
    BooleanSupplier sameCluster() {
        var present = state;
        return () -> present == state;
    }

    synchronized LocalCache open(Namespace namespace, long entriesMax) {
        var cache = new LocalCache(namespace, entriesMax, safeguards);
        open.add(cache);
        return cache;
    }

    /** Applies all invalidations up to now. Completes with false if the cache must be opened in the cluster first. */
    CompletionStage<Boolean> validate(LocalCache cache) {
        return validate(List.of(cache));
    }

    private CompletionStage<Boolean> validate(List<LocalCache> caches) {
        BooleanSupplier sameCluster;
        Sent sent;
        synchronized (this) {
            sameCluster = sameCluster();
            sent = state.validation(caches, connection.nanoTime());
        }
        return connection.read(sent.request()).thenApply(reply -> {
            var answer = (Changed) reply.outcome();
            step(now -> {
                if (sameCluster.getAsBoolean()) {
                    state.apply(sent, answer);
                }
            });
            return sameCluster.getAsBoolean() && !answer.caches().get(0).isClosed();
        });
    }

    synchronized boolean covers(LocalCache cache) {
        return state.covers(cache);
    }

    /** Returns whether a cache is left out, because the cluster accepts no more. */
    synchronized boolean hasNoRoomFor(LocalCache cache) {
        return state.room() == 0 && !state.covers(cache);
    }

    /** Completes with whether the cache is subscribed. Requests take turns, and each adds all caches that were used lately. */
    CompletionStage<Boolean> subscribe(LocalCache cache) {
        // Dependent stages run in a loop. Callbacks that complete each other would overflow the stack.
        var unlocked = new CompletableFuture<Boolean>();
        CompletableFuture<Boolean> added;
        synchronized (this) {
            added = subscribing.runAfterBoth(unlocked, () -> {}).thenCompose(turn -> add(cache, true));
            subscribing = added.handle((done, failure) -> true);
        }
        unlocked.complete(true);
        return added;
    }

    private CompletionStage<Boolean> add(LocalCache cache, boolean withOthers) {
        SubscriberState asking;
        List<LocalCache> added;
        Subscribe request;
        synchronized (this) {
            asking = state;
            if (asking.covers(cache)
                    || !open.contains(cache)
                    || asking.room() == 0
                    || asking.isPaused(connection.nanoTime())) {
                return CompletableFuture.completedFuture(asking.covers(cache));
            }
            var others = open.stream()
                    .filter(other -> other != cache
                            && other.seen() > 0
                            && other.wasUsedLately(connection.nanoTime())
                            && !asking.covers(other)
                            && !refused.contains(other));
            added = Stream.concat(Stream.of(cache), others)
                    .limit(withOthers ? asking.room() : 1)
                    .toList();
            request = asking.subscription(added);
        }
        return connection
                .write(request)
                .thenApply(reply -> {
                    long id = ((DataOutcome.Subscribed) reply.outcome()).subscriber();
                    step(now -> {
                        asking.subscribed(request, added, id, now);
                        added.forEach(refused::remove);
                        if (!open.containsAll(added)) {
                            asking.leave();
                        }
                    });
                    return covers(cache);
                })
                .exceptionallyCompose(failure -> {
                    if (failure.getCause() instanceof RefusedException) {
                        // The refusal may concern only one of them, so each asks for itself until it is accepted.
                        refused.addAll(added);
                        if (added.size() > 1) {
                            return add(cache, false);
                        }
                    }
                    return CompletableFuture.failedFuture(failure);
                });
    }

    /** Drops the values of all caches. */
    public synchronized void dropValues() {
        open.forEach(LocalCache::dropAll);
    }

    /** A subscriber cannot give up one namespace. So it leaves, and the other caches join again. */
    void close(LocalCache cache) {
        step(now -> {
            open.remove(cache);
            refused.remove(cache);
            if (state.covers(cache)) {
                state.leave();
            }
        });
        cache.dropAll();
    }

    /** Leaves. Waits until the cluster knows it, but no longer than writers would wait otherwise. */
    @Override
    public void close() {
        step(now -> {
            open.clear();
            state.leave();
        });
        CompletableFuture<Boolean> joining;
        synchronized (this) {
            joining = subscribing;
        }
        joining.thenCompose(joined -> farewells())
                .completeOnTimeout(false, Subscribe.LEASE_MILLIS, TimeUnit.MILLISECONDS)
                .join();
    }

    private synchronized CompletionStage<Boolean> farewells() {
        return left.thenApply(done -> true);
    }

    private void step(LongConsumer event) {
        var sends = new ArrayList<Runnable>();
        synchronized (this) {
            long now = connection.nanoTime();
            event.accept(now);
            var asking = state;
            for (var sent : Arrays.asList(asking.nextRenewal(now), asking.nextWait(now))) {
                if (sent != null) {
                    sends.add(() -> send(asking, sent));
                }
            }
            for (var farewell = asking.nextFarewell(); farewell != null; farewell = asking.nextFarewell()) {
                sends.add(leaving(farewell));
            }
            alarm.set(asking.waitNanos(now), now);
            applied = asking.applied();
            stamps.now();
        }
        sends.forEach(Runnable::run);
    }

    private void send(SubscriberState asking, Sent sent) {
        connection
                .changes(sent.request())
                .whenComplete((outcome, failure) -> step(now -> {
                    if (asking == state) {
                        asking.answered(sent, outcome, now);
                    }
                }));
    }

    private Runnable leaving(Subscribe farewell) {
        var done = new CompletableFuture<Boolean>();
        left = CompletableFuture.allOf(left, done);
        return () -> connection.write(farewell).whenComplete((reply, failure) -> done.complete(true));
    }
}
