package io.concord.jcache.hibernate;

import io.concord.cache.cluster.RowRequests;
import io.concord.cache.local.values.LeasedValues;
import io.concord.core.model.CacheKeys;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The marks of one region. A transaction marks its keys, evicts them, commits, and evicts them again. No load stores a marked key, so
 * no old row stays if the JVM dies after its commit. Each mark is an entry of its own, which expires by the cluster's time. Thread-safe.
 */
final class ChangeMarks {
    static final String ALL = "*";

    /** As long as Hibernate's soft locks. */
    private static final long LIFE_MILLIS = 60_000;

    /** After this time, a mark from before a load may have expired. The other half of its life is for the database's commit. */
    private static final long TRUST_NANOS = TimeUnit.MILLISECONDS.toNanos(LIFE_MILLIS / 2);

    private final String prefix = CacheKeys.MARK_PREFIX + UUID.randomUUID() + "/";
    private final AtomicLong numbers = new AtomicLong();

    private final RowRequests requests;
    private final RegionPolicy policy;

    /** Names are reused, because each one takes a place in the cluster's table of invalidations. */
    private final Deque<Key> freeNames = new ConcurrentLinkedDeque<>();

    private volatile @Nullable Snapshot latest;
    private @Nullable Reading reading;

    private record Reading(TransactionStart sent, CompletableFuture<Snapshot> answer) {}

    /**
     * The marks after a stamp. A key that was marked later was also evicted later.
     *
     * @param marked decimal fingerprints, or {@link #ALL}
     */
    record Snapshot(TransactionStart sent, long answeredNanos, Set<String> marked) {
        static Snapshot none(TransactionStart load) {
            return new Snapshot(load, load.nanos(), Set.of());
        }

        boolean isUsableFor(TransactionStart load) {
            return answeredNanos - load.nanos() < TRUST_NANOS && !marked.contains(ALL);
        }

        boolean allows(int fingerprint, TransactionStart load) {
            return isUsableFor(load)
                    && (marked.isEmpty()
                            || (fingerprint != LeasedValues.ANY_KEY
                                    && !marked.contains(Integer.toString(fingerprint))));
        }

        /** Returns the stamp with which an allowed load is stored. */
        long stampFor(TransactionStart load) {
            return Math.min(sent.stamp(), load.stamp());
        }
    }

    ChangeMarks(RowRequests requests, RegionPolicy policy) {
        this.policy = policy;
        this.requests = requests;
    }

    @Nullable Snapshot latest() {
        return latest;
    }

    /** Completes with the best snapshot for a load. Sends at most one request for all loads of a transaction. */
    synchronized CompletableFuture<Snapshot> snapshotFor(TransactionStart load) {
        var now = new TransactionStart(
                requests.connection().stamp(), requests.connection().nanoTime());
        var known = latest;
        if (known != null
                && ((known.marked().isEmpty() && known.sent().stamp() >= load.stamp())
                        || now.nanos() - load.nanos() >= TRUST_NANOS)) {
            return CompletableFuture.completedFuture(known);
        }
        if (reading == null || reading.sent().nanos() - load.nanos() < 0) {
            reading = new Reading(
                    now,
                    requests.texts(CacheKeys.MARK_PREFIX)
                            .thenApply(texts -> remember(now, texts.orElse(List.of(ALL))))
                            .toCompletableFuture());
        }
        return reading.answer();
    }

    private Snapshot remember(TransactionStart sent, List<String> texts) {
        var marked = texts.stream().flatMap(text -> Stream.of(text.split(" "))).collect(Collectors.toSet());
        var snapshot = new Snapshot(sent, requests.connection().nanoTime(), marked);
        latest = snapshot;
        return snapshot;
    }

    Key takeName() {
        var name = freeNames.poll();
        return name != null ? name : new Key(prefix + numbers.incrementAndGet());
    }

    CompletionStage<?> set(Key name, List<String> marked) {
        return requests.put(name, String.join(" ", marked), Expiry.after(LIFE_MILLIS))
                .thenApply(written -> true)
                .exceptionallyCompose(
                        failure -> policy.tolerates("a stale row can stay if this JVM dies during a commit", failure)
                                ? CompletableFuture.completedFuture(false)
                                : CompletableFuture.failedFuture(failure));
    }

    void free(Key name) {
        freeNames.push(name);
    }
}
