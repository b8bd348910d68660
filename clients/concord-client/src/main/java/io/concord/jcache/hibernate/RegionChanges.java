package io.concord.jcache.hibernate;

import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.operation.DataOutcome;
import io.concord.jcache.result.Scope;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.hibernate.cache.spi.support.SimpleTimestamper;
import org.jspecify.annotations.Nullable;

/** The changes of one transaction in one region, and the requests before and after its commit. Guarded by its {@link TransactionContext}. */
final class RegionChanges {
    static final String NOT_EVICTED = "could not evict an entry";

    private static final CompletableFuture<?> DONE = CompletableFuture.completedFuture(true);

    final RegionCache region;
    private final Map<Object, Change> changes = new LinkedHashMap<>();
    private final long manualEvictions;
    private @Nullable Key mark;

    /** The change of one key. */
    static final class Change {
        /** Whether no transaction can have seen the row, so that it needs no mark. */
        boolean isInsert = true;

        /** Whether the key is a table. Earlier clients read the time of its last change. */
        boolean isTable;

        /** Whether this transaction has inserted the entity, so that no other one can change it before the commit. */
        boolean isNewRow;

        /** The value of a new row as it was last written or loaded, if it is known. */
        @Nullable Object uncommitted;

        /** The committed value, if it is known. */
        @Nullable Object value;

        @Nullable Object version;

        private final Object key;
        private final Set<Key> names;

        /** The value is stored if no other change has come after this stamp. */
        private volatile long stamp;

        /** Whether another change has come between the first stamp and the commit. */
        private volatile boolean hasConflict;

        private final Set<RegionCache> clearedOnConflict = new HashSet<>();

        private Change(Object key, Set<Key> names, long stamp) {
            this.key = key;
            this.names = names;
            this.stamp = stamp;
        }

        /** Demands that a region is cleared if another transaction changes this key between the stamp and the commit. */
        void clearOnConflict(RegionCache dependent, long since) {
            clearedOnConflict.add(dependent);
            stamp = since;
        }

        /** The other names are those of earlier clients. */
        private boolean isStoredAs(Key name) {
            return names.iterator().next().equals(name);
        }
    }

    RegionChanges(RegionCache region) {
        this.region = region;
        this.manualEvictions = region.manualEvictions.get();
    }

    int size() {
        return changes.size();
    }

    private boolean hasAll() {
        return changes.containsKey(RegionCache.ALL);
    }

    private boolean knowsValues() {
        return !hasAll() && manualEvictions == region.manualEvictions.get();
    }

    @Nullable Change newRow(Object key) {
        var change = changes.get(key);
        return change != null && change.isNewRow && knowsValues() ? change : null;
    }

    Change of(Object key, TransactionStart start) {
        return changes.computeIfAbsent(hasAll() ? RegionCache.ALL : key, added -> {
            region.beginChange(added);
            return new Change(added, added == RegionCache.ALL ? Set.of() : region.names(added), start.stamp());
        });
    }

    /** Marks and evicts the keys. The database holds the locks of their rows by now. */
    CompletableFuture<?> beforeCommit() {
        var old = changes.values().stream().filter(change -> !change.isInsert).toList();
        if ((old.isEmpty() && !hasAll()) || region.policy.isOffline() || mark != null) {
            return DONE;
        }
        mark = region.marks.takeName();
        var marked = region.marks
                .set(
                        mark,
                        hasAll()
                                ? Stream.of(ChangeMarks.ALL)
                                : old.stream()
                                        .flatMap(change -> change.names.stream())
                                        .map(name -> Integer.toString(name.fingerprint())))
                .exceptionallyCompose(failure ->
                        region.policy.tolerates("can keep an old row if this JVM dies during a commit", failure)
                                ? CompletableFuture.completedFuture(0L)
                                : CompletableFuture.failedFuture(failure))
                .toCompletableFuture();
        if (hasAll()) {
            return marked.thenCompose(revision -> region.evict(RegionCache.ALL));
        }
        long timestamp = SimpleTimestamper.next() + SimpleTimestamper.timeOut();
        // An eviction that has overtaken the mark is repeated.
        return each(
                old,
                (change, name) -> evict(change, name, timestamp)
                        .thenCompose(first -> marked.thenCompose(revision -> first.revision() >= revision
                                ? CompletableFuture.completedFuture(first)
                                : evict(change, name, timestamp)))
                        .thenAccept(evicted -> {
                            if (change.isStoredAs(name)) {
                                change.hasConflict = !evicted.unchanged();
                                change.stamp = evicted.stamp();
                            }
                        }));
    }

    /** Evicts the keys, also after a failure: a commit that throws may have happened. Removes the mark, and stores the new values. */
    CompletableFuture<?> afterCompletion(boolean committed) {
        var name = mark;
        Supplier<CompletableFuture<?>> unmark = () -> name == null || region.policy.isOffline()
                ? DONE
                : region.marks.remove(name).toCompletableFuture();
        if (hasAll()) {
            return region.evict(RegionCache.ALL).thenCompose(cleared -> unmark.get());
        }
        long timestamp = SimpleTimestamper.next();
        var evictions = each(
                changes.values(),
                (change, each) -> evict(change, each, timestamp).thenAccept(evicted -> {
                    if (change.isStoredAs(each) && !change.hasConflict && evicted.unchanged()) {
                        change.clearedOnConflict.clear();
                    }
                    if (committed
                            && knowsValues()
                            && change.value != null
                            && change.isStoredAs(each)
                            && evicted.unchanged()) {
                        region.store(change.key, change.value, change.version, evicted.stamp());
                    }
                }));
        // Many evictions take several batches, and the removal could overtake one.
        return size() > 100
                ? evictions.thenCompose(evicted -> unmark.get())
                : CompletableFuture.allOf(evictions, unmark.get());
    }

    /** Returns the regions that a conflict makes old. An eviction that has failed counts as one. Call it after the last request. */
    Stream<RegionCache> conflicts() {
        return changes.values().stream().flatMap(change -> change.clearedOnConflict.stream());
    }

    /** Lets this JVM use the keys again. */
    void release() {
        changes.values().stream()
                .filter(change -> !change.isInsert || change.key == RegionCache.ALL)
                .forEach(change -> region.countEviction(change.key));
        changes.keySet().forEach(region::endChange);
    }

    private CompletableFuture<DataOutcome.Stamped> evict(Change change, Key name, long timestamp) {
        return region.change(
                change.key,
                new Scope.One(name),
                () -> change.isTable
                        ? region.requests.put(name, timestamp, Expiry.never())
                        : region.requests.evict(name, change.stamp));
    }

    private static CompletableFuture<?> each(
            Collection<Change> some, BiFunction<Change, Key, CompletableFuture<?>> request) {
        return CompletableFuture.allOf(some.stream()
                .flatMap(change -> change.names.stream().map(name -> request.apply(change, name)))
                .toArray(CompletableFuture<?>[]::new));
    }
}
