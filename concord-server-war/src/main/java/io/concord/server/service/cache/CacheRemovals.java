package io.concord.server.service.cache;

import io.concord.core.command.Batched;
import io.concord.core.command.Command;
import io.concord.core.command.Origin;
import io.concord.core.model.CacheKeys;
import io.concord.core.model.ChangeEvent;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Reply;
import io.concord.core.operation.Transaction;
import io.concord.core.state.Applied;
import io.concord.core.state.Commit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Remembers who has evicted from each cache. Every member reads that from the log, and passes on the notices that it gets. Thread-safe. */
public final class CacheRemovals {
    private static final int CACHES_MAX = 500;
    /** Each kind has its own rows, so that frequent evictions of keys do not displace a clear. */
    private static final int ROWS_PER_KIND = 8;

    public enum Kind {
        KEY,
        TAG,
        CLEAR
    }

    /**
     * Requests of one subject with one reason: the clears of one minute, or the other evictions of ten minutes.
     *
     * @param millis of the last request, since the epoch
     * @param tag empty unless all requests have this one
     */
    public record Row(long millis, Kind kind, String by, String reason, String tag, long count, long entries) {
        private Row(Origin origin, Kind kind, String tag, long entries) {
            this(
                    origin.timeMillis(),
                    kind,
                    origin.authorName().isEmpty() ? origin.author().subject() : origin.authorName(),
                    origin.reason(),
                    tag,
                    1,
                    entries);
        }

        private boolean isLike(Row other) {
            long period = TimeUnit.MINUTES.toMillis(kind == Kind.CLEAR ? 1 : 10);
            return kind == other.kind
                    && millis / period == other.millis / period
                    && by.equals(other.by)
                    && reason.equals(other.reason);
        }

        private Row after(Row earlier) {
            return new Row(
                    millis,
                    kind,
                    by,
                    reason,
                    tag.equals(earlier.tag) ? tag : "",
                    count + earlier.count,
                    entries + earlier.entries);
        }
    }

    /** The kind and the sender of notices. */
    public record Noticed(Namespace namespace, boolean isClear, String by) {}

    // Guarded by this. The least recently used cache and the oldest row come first.
    private final Map<Namespace, List<Row>> caches = new LinkedHashMap<>(16, 0.75f, true);
    private final List<Row> tagsOfAllCaches = new ArrayList<>();
    private Map<Noticed, Long> unshared = new HashMap<>();

    /** Counts the keys or the clear in a notice that a client has sent to this member. */
    public synchronized void noticed(Noticed notice, long count, long millis) {
        received(Map.of(notice, count), millis);
        if (unshared.size() < CACHES_MAX || unshared.containsKey(notice)) {
            unshared.merge(notice, count, Long::sum);
        }
    }

    /** Returns the counts for the other members since the last call. */
    public synchronized Map<Noticed, Long> takeNoticed() {
        var taken = unshared;
        unshared = new HashMap<>();
        return taken;
    }

    public void received(Map<Noticed, Long> counts, long millis) {
        counts.forEach((notice, count) -> add(
                notice.namespace(),
                new Row(millis, notice.isClear() ? Kind.CLEAR : Kind.KEY, notice.by(), "", "", count, 0)));
    }

    /** Returns the rows, newest first. The tags of local values are unknown here, so each tag evicted everywhere counts for them. */
    public synchronized List<Row> of(Namespace namespace, boolean hasLocalValues) {
        var rows = new ArrayList<>(caches.getOrDefault(namespace, List.of()));
        if (hasLocalValues) {
            var ofPatterns = caches.entrySet().stream()
                    .filter(other ->
                            other.getKey().isPattern() && other.getKey().includes(namespace))
                    .flatMap(other -> other.getValue().stream());
            rows.addAll(Stream.concat(tagsOfAllCaches.stream(), ofPatterns)
                    .filter(row -> rows.stream().noneMatch(row::isLike))
                    .toList());
        }
        rows.sort(Comparator.comparingLong(Row::millis).reversed());
        return rows;
    }

    /** Called on the consensus thread. */
    public void applied(Command command, Applied applied) {
        if (command instanceof Command.Write write) {
            written(write, applied.reply(), applied.commits());
        } else if (command instanceof Command.Batch batch && applied.reply().outcome() instanceof Batched batched) {
            for (int i = 0; i < batch.writes().size(); i++) {
                written(batch.writes().get(i), batched.replies().get(i), applied.commits());
            }
        }
    }

    private void written(Command.Write write, Reply reply, List<Commit> commits) {
        if (reply.replayed()) {
            return;
        }
        if (write.operation() instanceof Transaction transaction
                && reply.outcome() instanceof DataOutcome.Executed done) {
            var steps = done.succeeded() ? transaction.then() : transaction.otherwise();
            for (int i = 0; i < steps.size(); i++) {
                if (i == 0 || !(dropsLocalValues(steps.get(i)) || deletes(steps.get(0), CacheKeys.COMPLEX_KEYS))) {
                    step(write.origin(), steps.get(i), done.outcomes().get(i), commits);
                }
            }
        } else if (!deletes(write.operation(), CacheKeys.RUNNING_LOADS)) {
            step(write.origin(), write.operation(), reply.outcome(), commits);
        }
    }

    private static boolean deletes(Operation operation, Key key) {
        return operation instanceof DataOperation.Delete delete
                && delete.at().key().equals(key);
    }

    private static boolean dropsLocalValues(Operation operation) {
        return operation instanceof DataOperation.DeleteRange range
                && range.keys().equals(CacheKeys.LOCAL_VALUES);
    }

    private void step(Origin origin, Operation operation, Outcome outcome, List<Commit> commits) {
        if (operation instanceof DataOperation.Delete delete
                && outcome instanceof DataOutcome.Deleted deleted
                && CacheKeys.contains(delete.at().key())) {
            add(delete.at().namespace(), new Row(origin, Kind.KEY, "", deleted.existed() ? 1 : 0));
        } else if (operation instanceof DataOperation.DeleteRange range
                && outcome instanceof DataOutcome.RangeDeleted deleted
                && CacheKeys.overlaps(range.keys())) {
            add(
                    range.namespace(),
                    new Row(origin, dropsLocalValues(range) ? Kind.KEY : Kind.CLEAR, "", deleted.count()));
        } else if (operation instanceof DataOperation.DestroyNamespace destroy
                && outcome instanceof DataOutcome.NamespaceDestroyed destroyed) {
            add(destroy.namespace(), new Row(origin, Kind.CLEAR, "", destroyed.count()));
        } else if (operation instanceof DataOperation.DeleteTagged tagged
                && outcome instanceof DataOutcome.RangeDeleted deleted) {
            var tag = tagged.tag().text();
            tagged.namespace()
                    .ifPresentOrElse(
                            namespace -> add(namespace, new Row(origin, Kind.TAG, tag, deleted.count())),
                            () -> everywhere(origin, tagged, deleted, commits));
        }
    }

    private synchronized void everywhere(
            Origin origin,
            DataOperation.DeleteTagged eviction,
            DataOutcome.RangeDeleted deleted,
            List<Commit> commits) {
        var tag = eviction.tag().text();
        var counted = new HashSet<Namespace>();
        for (var commit : commits) {
            if (deleted.count() > 0 && commit.revision() == deleted.revision()) {
                commit.forEachPart((first, size) -> {
                    if (first instanceof ChangeEvent.EntryDeleted gone
                            && gone.previous().tags().texts().contains(tag)) {
                        add(first.namespace(), new Row(origin, Kind.TAG, tag, size));
                        counted.add(first.namespace());
                    }
                });
            }
        }
        if (eviction.within().isEmpty()) {
            merge(tagsOfAllCaches, new Row(origin, Kind.TAG, tag, 0));
        }
        eviction.within().stream()
                .filter(cache -> !counted.contains(cache))
                .forEach(cache -> add(cache, new Row(origin, Kind.TAG, tag, 0)));
    }

    private synchronized void add(Namespace namespace, Row row) {
        merge(caches.computeIfAbsent(namespace, first -> new ArrayList<>()), row);
        if (caches.size() > CACHES_MAX) {
            caches.remove(caches.keySet().iterator().next());
        }
    }

    private static void merge(List<Row> rows, Row row) {
        for (int i = rows.size() - 1; i >= 0; i--) {
            if (row.isLike(rows.get(i))) {
                rows.add(row.after(rows.remove(i)));
                return;
            }
        }
        var ofKind = rows.stream().filter(other -> other.kind() == row.kind()).toList();
        if (ofKind.size() == ROWS_PER_KIND) {
            rows.remove(ofKind.get(0));
        }
        rows.add(row);
    }
}
