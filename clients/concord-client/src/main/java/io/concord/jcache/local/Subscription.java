package io.concord.jcache.local;

import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Tags;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome.Stamped;
import io.concord.core.operation.Subscribe;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.operation.NamespaceOpening;
import io.concord.transport.StoreConnection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Connects one local cache to the cluster: opens it, subscribes it when it is used, and sends its puts. Thread-safe. */
public final class Subscription implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Subscription.class.getName());
    private static final CompletableFuture<Boolean> DONE = CompletableFuture.completedFuture(true);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Subscriber subscriber;
    private final StoreConnection connection;
    private final NamespaceOpening opening;
    private final LocalCache cache;
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final AtomicReference<CompletableFuture<Boolean>> joining = new AtomicReference<>(DONE);
    private final Map<Key, CompletableFuture<Long>> unsentNotices = new ConcurrentHashMap<>();
    private final Map<Key, CompletableFuture<Long>> lastNotices = new ConcurrentHashMap<>();
    private final Map<Key, Sent> noticesInBatch = new ConcurrentHashMap<>();
    private volatile long retryAtNanos;
    private volatile boolean tooOld;

    private record Sent(Object batch, CompletionStage<Long> answer) {}

    public Subscription(Subscriber subscriber, Namespace namespace, NamespaceOpening opening, long entriesMax) {
        this.subscriber = subscriber;
        this.connection = subscriber.connection();
        this.opening = opening;
        this.cache = subscriber.open(namespace, entriesMax);
        this.retryAtNanos = connection.nanoTime();
    }

    public LocalCache cache() {
        return cache;
    }

    /** Returns whether the values are shared for now, because of the cluster's format level. */
    public boolean isTooOld() {
        return tooOld;
    }

    /** A load can read the values of the manager's other caches. See {@link Subscriber#applied}. */
    long applied() {
        return subscriber.applied();
    }

    StoreConnection connection() {
        return connection;
    }

    /** Returns false while the cluster is known to be below format level 4. Asks again now and then, in the background. */
    boolean isSupported() {
        if (tooOld) {
            join();
        }
        return !tooOld;
    }

    /** Applies all invalidations up to now, for a call without a lease. Completes with whether that call may use the values. */
    CompletionStage<Boolean> validate() {
        return opening.whenOpen(() -> subscriber.validate(cache))
                .thenCompose(valid -> valid ? DONE : opening.reopen().thenCompose(open -> subscriber.validate(cache)))
                .thenCompose(
                        valid -> valid ? join().thenApply(ended -> !tooOld) : CompletableFuture.completedFuture(false))
                .thenCompose(valid -> subscriber.applied() < cache.stamp()
                        ? subscriber.applyAll().thenApply(all -> valid)
                        : CompletableFuture.completedFuture(valid))
                .exceptionallyCompose(failure -> noteIfTooOld(failure)
                        ? CompletableFuture.completedFuture(false)
                        : CompletableFuture.failedFuture(failure));
    }

    /** Never fails, because an unsubscribed cache is only slower. */
    private CompletionStage<Boolean> join() {
        var before = Objects.requireNonNull(joining.get());
        if (!before.isDone() || connection.nanoTime() - retryAtNanos < 0 || (!tooOld && subscriber.covers(cache))) {
            return before;
        }
        var attempt = new CompletableFuture<Boolean>();
        if (joining.compareAndSet(before, attempt)) {
            subscriber.subscribe(cache).whenComplete((joined, failure) -> {
                joined(
                        failure == null && joined,
                        failure instanceof CompletionException ? failure.getCause() : failure);
                attempt.complete(true);
            });
        }
        return Objects.requireNonNull(joining.get());
    }

    private void joined(boolean succeeded, @Nullable Throwable failure) {
        if (failure != null && noteIfTooOld(failure)) {
            return;
        }
        if (failure == null || failure instanceof RefusedException) {
            tooOld = false;
        }
        if (!succeeded) {
            retryAtNanos = connection.nanoTime() + RETRY_NANOS;
        }
        if (failure instanceof RefusedException) {
            warnOnce(
                    "asks the cluster at each call, because it cannot subscribe", String.valueOf(failure.getMessage()));
        } else if (subscriber.hasNoRoomFor(cache)) {
            warnOnce(
                    "asks the cluster at each call",
                    "a cache manager can answer from memory for " + Subscribe.NAMESPACES_MAX
                            + " caches. Use fewer caches, for example with the tenant in the key");
        }
    }

    private boolean noteIfTooOld(Throwable failure) {
        if (!NamespaceOpening.isTooOld(failure)) {
            return false;
        }
        retryAtNanos = connection.nanoTime() + RETRY_NANOS;
        tooOld = true;
        warnOnce(
                "shares its values for now",
                "values=local takes effect after the cluster is upgraded and 'concord upgrade finish' has run");
        return true;
    }

    /** Evicts a key everywhere. The outcome has the stamp of that eviction, or 0 if no value may be kept with it. */
    CompletionStage<Stamped> invalidate(Key name, Tags tags, long since) {
        var sameCluster = subscriber.sameCluster();
        var request = new DataOperation.Invalidate(new EntryName(cache.namespace(), name), tags, since);
        return opening.whenOpen(() -> connection.write(request))
                .thenApply(reply -> {
                    var raw = (Stamped) reply.outcome();
                    long stamp = connection.clientStamp(raw.stamp());
                    return new Stamped(
                            raw.revision(), raw.existed(), sameCluster.getAsBoolean() ? stamp : 0, raw.unchanged());
                })
                .whenComplete((stamped, failure) -> {
                    if (failure != null) {
                        noteIfTooOld(failure);
                    }
                });
    }

    /**
     * Invalidates a notice of {@link KeyVersions}, and completes with its stamp. The changes of a batch share one request, and so do
     * callers while another is under way.
     */
    CompletionStage<Long> notice(Key name) {
        var batch = connection.atomicStep();
        if (batch != null) {
            return noticesInBatch
                    .compute(
                            name,
                            (same, last) ->
                                    last != null && last.batch() == batch ? last : new Sent(batch, sendNotice(name)))
                    .answer();
        }
        var next = new CompletableFuture<Long>();
        var unsent = unsentNotices.putIfAbsent(name, next);
        if (unsent != null) {
            return unsent;
        }
        var before = lastNotices.put(name, next);
        (before == null || before.isDone() ? DONE : before)
                .whenComplete((done, failure) -> unsentNotices.remove(name))
                .thenCompose(done -> sendNotice(name))
                .handle((stamp, failure) ->
                        failure == null ? next.complete(stamp) : next.completeExceptionally(failure));
        return next;
    }

    /** Like an eviction, it succeeds in a full store, and in one that is too old. */
    private CompletionStage<Long> sendNotice(Key name) {
        var request = new DataOperation.Invalidate(new EntryName(cache.namespace(), name), Tags.NONE, 0);
        return opening.whenOpen(
                        () -> connection
                                .write(request)
                                .<Long>thenApply(reply -> connection.clientStamp(((Stamped) reply.outcome()).stamp())),
                        0L)
                .exceptionallyCompose(failure -> noteIfTooOld(failure)
                        ? CompletableFuture.completedFuture(0L)
                        : CompletableFuture.failedFuture(failure));
    }

    void warnOnce(String fact, String reason) {
        if (logged.add(fact)) {
            LOG.log(System.Logger.Level.WARNING, "cache '" + cache.namespace() + "' " + fact + ": " + reason);
        }
    }

    @Override
    public void close() {
        subscriber.close(cache);
    }
}
