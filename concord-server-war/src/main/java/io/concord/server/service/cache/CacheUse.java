package io.concord.server.service.cache;

import io.concord.core.model.EntryName;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.client.CacheCounts;
import io.concord.core.protocol.client.CacheCounts.Count;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.NamespaceSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Supplier;

/**
 * Counts the hits and misses of each namespace, and knows the popularity of evictable entries. Reads stay out of the log: members
 * send each other a {@link Report}, so a new leader knows what the old one knew. A lost report does no harm. Thread-safe.
 */
public final class CacheUse {
    private static final int REPORTED_KEYS_MAX = 8_192;
    private static final int MISSES_REMEMBERED = 4_096;

    /** Numbers of reads since this node started. The hits include the local ones in the memory of clients. */
    public record Counts(long hits, long misses, long localHits) {
        static final Counts NONE = new Counts(0, 0, 0);

        Counts plus(Counts more) {
            return new Counts(hits + more.hits, misses + more.misses, localHits + more.localHits);
        }
    }

    /** The reads of a namespace on one member since its last report, with the fingerprints of the keys that were found. */
    public record Report(Namespace namespace, Counts counts, List<Integer> keys) {}

    /** Guarded by itself. */
    private static final class Use {
        private volatile Popularity popularity = new Popularity();
        private Counts here = Counts.NONE;
        private Counts elsewhere = Counts.NONE;
        private Counts unreported = Counts.NONE;
        private List<Integer> unreportedKeys = new ArrayList<>();
    }

    private final Supplier<KeyspaceView> view;
    private final CacheRemovals removals = new CacheRemovals();
    private final Map<Namespace, Use> uses = new ConcurrentHashMap<>();

    private final CacheReports ofInstances;

    /** Hashes of the last keys that a read has missed. */
    private final AtomicIntegerArray missed = new AtomicIntegerArray(MISSES_REMEMBERED);

    public CacheUse(Supplier<KeyspaceView> view) {
        this(view, new CacheReports(new CacheReports.Host() {}));
    }

    public CacheUse(Supplier<KeyspaceView> view, CacheReports ofInstances) {
        this.view = view;
        this.ofInstances = ofInstances;
    }

    public CacheRemovals removals() {
        return removals;
    }

    public CacheReports reports() {
        return ofInstances;
    }

    /** Records the miss of a client that loads the entry. A client with a near cache reads first, and that miss is the same one. */
    public void claimed(EntryName at) {
        if (!forgetMiss(at)) {
            count(at.namespace(), new Counts(0, 1, 0), List.of());
        }
    }

    private boolean forgetMiss(EntryName at) {
        return missed.compareAndSet(Math.floorMod(at.hashCode(), MISSES_REMEMBERED), at.hashCode(), 0);
    }

    /** Records a read that this node has answered. */
    public void read(EntryName at, boolean isHit) {
        if (!isHit) {
            missed.set(Math.floorMod(at.hashCode(), MISSES_REMEMBERED), at.hashCode());
        }
        count(
                at.namespace(),
                isHit ? new Counts(1, 0, 0) : new Counts(0, 1, 0),
                isHit ? List.of(at.key().fingerprint()) : List.of());
    }

    /** Records the hits that a client has answered from its own memory. */
    public void read(BatchOperation.LocalHits hits) {
        int count = Math.max(0, hits.count());
        count(hits.namespace(), new Counts(count, 0, count), hits.keys());
    }

    private void count(Namespace namespace, Counts more, List<Integer> found) {
        view.get().namespace(namespace).ifPresent(space -> {
            var use = of(namespace);
            synchronized (use) {
                use.here = use.here.plus(more);
                use.unreported = use.unreported.plus(more);
                for (int hash : isEvictable(space) ? found : List.<Integer>of()) {
                    use.popularity.use(hash, space.entries());
                    if (use.unreportedKeys.size() < REPORTED_KEYS_MAX) {
                        use.unreportedKeys.add(hash);
                    }
                }
            }
        });
    }

    private boolean isEvictable(NamespaceSummary space) {
        return space.isEvictable() || view.get().evictable(space.namespace()).count() > 0;
    }

    /**
     * Records a write, which every member sees in the log. Returns whether the leader should make room at once. The loads of a
     * cache without a limit can wait for the periodic check.
     */
    public boolean written(EntryName at) {
        forgetMiss(at);
        var cache = view.get().namespace(at.namespace()).filter(this::isEvictable);
        cache.ifPresent(space -> popularity(at.namespace()).use(at.key().fingerprint(), space.entries()));
        return cache.filter(space -> space.isEvictable()
                        || space.settings().entriesMax() > 0
                        || space.settings().bytesMax() > 0)
                .isPresent();
    }

    /** Returns the reads since the last call, and frees the memory for namespaces that were deleted or cleared. */
    public List<Report> takeReports() {
        var reports = new ArrayList<Report>();
        uses.forEach((namespace, use) -> {
            var space = view.get().namespace(namespace);
            if (space.isEmpty()) {
                uses.remove(namespace);
            } else if (space.get().entries() == 0) {
                use.popularity = new Popularity();
            }
            synchronized (use) {
                if (!use.unreported.equals(Counts.NONE)) {
                    reports.add(new Report(namespace, use.unreported, use.unreportedKeys));
                    use.unreported = Counts.NONE;
                    use.unreportedKeys = new ArrayList<>();
                }
            }
        });
        reports.forEach(this::addToTrend);
        return reports;
    }

    private void addToTrend(Report report) {
        ofInstances.observed(
                view.get(),
                report.namespace(),
                CacheCounts.NONE
                        .with(Count.HITS, report.counts().hits())
                        .with(Count.MISSES, report.counts().misses()));
    }

    /** Adds the report of another member. */
    public void received(Report report) {
        addToTrend(report);
        view.get().namespace(report.namespace()).ifPresent(space -> {
            var use = of(report.namespace());
            synchronized (use) {
                use.elsewhere = use.elsewhere.plus(report.counts());
            }
            report.keys().forEach(hash -> use.popularity.use(hash, space.entries()));
        });
    }

    /** Returns the reads that this node has answered. */
    public Counts here(Namespace namespace) {
        var use = of(namespace);
        synchronized (use) {
            return use.here;
        }
    }

    /** Returns the reads of all members. */
    public Counts everywhere(Namespace namespace) {
        var use = of(namespace);
        synchronized (use) {
            return use.here.plus(use.elsewhere);
        }
    }

    /** Returns the hits in the memory of clients, for all namespaces and members. */
    public long localHits() {
        return uses.keySet().stream()
                .mapToLong(namespace -> everywhere(namespace).localHits())
                .sum();
    }

    Popularity popularity(Namespace namespace) {
        return of(namespace).popularity;
    }

    private Use of(Namespace namespace) {
        return uses.computeIfAbsent(namespace, name -> new Use());
    }
}
