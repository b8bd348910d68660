package io.concord.jcache.hibernate;

import io.concord.cache.adapter.Availability;
import io.concord.cache.cluster.RowRequests;
import io.concord.core.model.Key;
import io.concord.jcache.codec.Labelled;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Stores the loaded values of a shared region in batches, so that no load waits. Drops what does not fit into its queue. Thread-safe. */
final class BackgroundFills {
    private static final int QUEUED_MAX = 10_000;
    private static final int BATCH = 200;
    private static final long PRESENT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final RowRequests requests;
    private final RegionPolicy policy;
    private final Function<Object, Key> names;
    private final Map<Object, Fill> queued = new ConcurrentHashMap<>();
    private final Map<Object, Present> present = new ConcurrentHashMap<>();
    private final AtomicBoolean sending = new AtomicBoolean();
    private volatile CompletableFuture<?> batch = CompletableFuture.completedFuture(true);

    /** @param replaces tests a stored value */
    record Fill(
            Object key,
            Labelled value,
            TransactionStart start,
            CompletableFuture<ChangeMarks.Snapshot> marks,
            Predicate<Object> replaces) {}

    private record Present(@Nullable Object version, long sinceNanos, int epoch) {}

    BackgroundFills(RowRequests requests, RegionPolicy policy, Function<Object, Key> names) {
        this.requests = requests;
        this.policy = policy;
        this.names = names;
    }

    /** Returns whether the cluster probably has this version. It saves a repeated query its requests; a wrong answer costs one miss. */
    boolean isPresent(Object key, @Nullable Object version, long nowNanos) {
        var known = present.get(key);
        return known != null
                && known.epoch() == requests.epoch()
                && nowNanos - known.sinceNanos() < PRESENT_NANOS
                && Objects.deepEquals(known.version(), version);
    }

    /** @param key null for all */
    void forget(@Nullable Object key) {
        if (key == null) {
            present.clear();
            queued.clear();
        } else {
            present.remove(key);
            queued.remove(key);
        }
    }

    boolean add(Fill fill, @Nullable Object version) {
        if (queued.size() >= QUEUED_MAX) {
            return false;
        }
        if (present.size() >= QUEUED_MAX) {
            present.clear();
        }
        present.put(fill.key(), new Present(version, fill.start().nanos(), requests.epoch()));
        queued.put(fill.key(), fill);
        sendNext();
        return true;
    }

    /** Returns a value that is not stored yet, if the cluster confirms by a read that it is still valid. */
    @Nullable Labelled find(Object key, Availability availability) {
        var fill = queued.get(key);
        if (fill == null) {
            return null;
        }
        var valid = fill.marks().thenCompose(marks -> {
            int fingerprint = names.apply(key).fingerprint();
            return requests.changedSince(marks.stampFor(fill.start()))
                    .thenApply(changed -> marks.allows(fingerprint, fill.start()) && !changed.test(fingerprint));
        });
        return Boolean.TRUE.equals(policy.awaitRead(availability.limit(valid, false))) ? fill.value() : null;
    }

    boolean isQueued(Object key) {
        return queued.containsKey(key);
    }

    /** Completes when the queue is empty. */
    CompletableFuture<?> flush() {
        return batch.thenComposeAsync(
                sent -> queued.isEmpty() ? CompletableFuture.completedFuture(true) : flush().thenApply(all -> true),
                requests::execute);
    }

    private void sendNext() {
        if (queued.isEmpty() || sending.get() || sending.getAndSet(true)) {
            return;
        }
        batch = CompletableFuture.supplyAsync(
                        () -> queued.values().stream().limit(BATCH).toList(), requests::execute)
                .thenCompose(fills -> send(fills).whenComplete((sent, failure) -> {
                    fills.forEach(fill -> queued.remove(fill.key(), fill));
                    sending.set(false);
                    sendNext();
                }));
    }

    /** Reads first, because a refused write would still reach the disks. */
    private CompletableFuture<?> send(List<Fill> fills) {
        var writes = new ConcurrentHashMap<Object, Supplier<CompletionStage<?>>>();
        return each(fills, fill -> {
                    var name = names.apply(fill.key());
                    return requests.read(name).thenAcceptBoth(fill.marks(), (stored, marks) -> {
                        if (marks.allows(name.fingerprint(), fill.start())
                                && (stored.value() == null || fill.replaces().test(stored.value()))) {
                            writes.put(
                                    fill.key(),
                                    () -> requests.fill(
                                            fill.key(), name, fill.value(), marks.stampFor(fill.start()), stored));
                        }
                    });
                })
                .thenComposeAsync(read -> each(writes.values(), Supplier::get), requests::execute);
    }

    private <T> CompletableFuture<Void> each(Collection<T> elements, Function<T, CompletionStage<?>> request) {
        return CompletableFuture.allOf(requests.connection()
                .together(() -> elements.stream()
                        .filter(element -> !policy.isOffline())
                        .map(element -> CompletableFuture.completedFuture(element)
                                .thenCompose(request::apply)
                                .handle((done, failure) -> {
                                    if (failure != null) {
                                        requests.activity().notStored(failure);
                                        policy.notStored(failure);
                                    }
                                    return true;
                                }))
                        .toArray(CompletableFuture<?>[]::new)));
    }
}
