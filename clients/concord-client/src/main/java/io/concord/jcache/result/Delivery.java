package io.concord.jcache.result;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The way of some changes to the cluster: one batch of evictions, and then the values of the puts. */
final class Delivery {
    private final List<Change> changes;
    private final boolean isLast;
    private final Map<Change, Throwable> failures = new ConcurrentHashMap<>();
    private final Map<Change, Boolean> found = new ConcurrentHashMap<>();

    private Delivery(List<Change> changes, boolean isLast) {
        this.changes = changes;
        this.isLast = isLast;
    }

    /**
     * Returns the end of each change. This instance's reads of the entries wait until then.
     *
     * @param isLast false before a commit: no value is stored then, and a split harms only a note
     */
    static Map<Change, CompletionStage<Boolean>> start(List<Change> changes, boolean isLast) {
        var delivery = new Delivery(changes, isLast);
        // A batch does not keep the connection's order for each entry.
        var ready = changes.size() == 1
                ? Stages.DONE
                : Stages.all(changes, change -> change.cache.whenFree(change.scope, change.isOrdered()));
        var evicted = new CompletableFuture<Boolean>();
        var ends = new LinkedHashMap<Change, CompletionStage<Boolean>>();
        for (var change : changes) {
            change.isSent = true;
            Supplier<CompletionStage<Boolean>> write = () -> evicted.thenCompose(all -> delivery.finish(change));
            var end = change.isOrdered()
                    ? change.cache.change(change.scope, write)
                    : change.cache.evict(change.scope, write);
            end.whenComplete((result, failure) -> {
                change.stampAfter = change.cache.store.stamp();
                Stages.complete(change.first, result, failure);
            });
            ends.put(change, end);
        }
        ready.thenCompose(free -> delivery.evict(1))
                .whenComplete((done, failure) -> Stages.complete(evicted, true, failure));
        return ends;
    }

    private CompletionStage<Boolean> evict(int attempt) {
        var evictions = evictions();
        return Batches.send(evictions).thenCompose(whole -> {
            if (failures.values().stream().anyMatch(Stages::isRetryable)) {
                // A reader may rebuild an evicted entry from one whose eviction has failed.
                changes.stream()
                        .filter(change -> !change.isNote)
                        .forEach(change -> change.cache.evictLater(change.scope));
                return Stages.DONE;
            }
            boolean mustBeWhole = isLast || changes.stream().anyMatch(change -> change.isNote);
            return whole || !mustBeWhole || attempt >= Batches.attemptsFor(evictions.size())
                    ? Stages.DONE
                    : evict(attempt + 1);
        });
    }

    /** A clear invalidates the puts of its own set, too. So each put is checked before it, and takes a stamp after it. */
    private List<Batches.Eviction> evictions() {
        var puts = new ArrayList<Change>();
        var removals = new LinkedHashMap<Object, List<Change>>();
        var cleared = new HashSet<Object>();
        for (var change : changes) {
            if (failures.containsKey(change)) {
                continue;
            }
            // Each cache has the change of a tag, but one request serves all.
            Object reach = change.scope instanceof Scope.Tagged ? change.cache.store.connection() : change.cache;
            if (change.value != null) {
                puts.add(change);
            } else {
                removals.computeIfAbsent(List.of(reach, change.scope), same -> new ArrayList<>())
                        .add(change);
            }
            if (!(change.scope instanceof Scope.One)) {
                cleared.add(change.cache);
            }
        }
        var evictions = new ArrayList<Batches.Eviction>();
        puts.forEach(put -> evictions.add(eviction(List.of(put), put::evict)));
        removals.values().forEach(same -> evictions.add(eviction(same, same.get(0)::evict)));
        puts.stream()
                .filter(put -> cleared.contains(put.cache))
                .forEach(put -> evictions.add(eviction(List.of(put), put::evictAgain)));
        return evictions;
    }

    private Batches.Eviction eviction(List<Change> served, Supplier<CompletionStage<Boolean>> request) {
        return new Batches.Eviction(
                served.get(0).cache.store,
                () -> Stages.of(request)
                        .whenComplete((existed, failure) -> served.forEach(change -> note(change, existed, failure))));
    }

    private void note(Change change, @Nullable Boolean existed, @Nullable Throwable failure) {
        if (failure == null) {
            found.merge(change, Boolean.TRUE.equals(existed), Boolean::logicalOr);
        } else {
            change.value = null;
            failures.put(change, Stages.cause(failure));
        }
    }

    private CompletionStage<Boolean> finish(Change change) {
        var failure = failures.get(change);
        if (failure != null) {
            return CompletableFuture.failedFuture(failure);
        }
        return (isLast ? change.store() : Stages.DONE).thenApply(stored -> found.getOrDefault(change, false));
    }
}
