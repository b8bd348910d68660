package io.concord.core.doctor;

import io.concord.core.model.CacheKeys;
import io.concord.core.model.Evictable;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Leftovers;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.NamespaceSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds namespaces that refuse writes, caches that cannot make room, and caches that make room although they should not. */
final class NamespaceChecks {
    private static final int NAMED_MAX = 10;
    private static final String MAKE_EVICTABLE = "'concord namespace update NAME --evictable true'";

    private static final String CACHE_TYPES = "application/vnd.concord.";

    /** Names of caches that probably must not lose entries. */
    private static final Pattern PRECIOUS = Pattern.compile("(?i)session|timestamps|bucket|rate.?limit");

    private NamespaceChecks() {}

    static List<Finding> of(KeyspaceView view) {
        var largestFirst = view.namespaces().stream()
                .filter(space -> !space.isEvictable() && space.entries() > 0)
                .sorted(Comparator.comparingLong(NamespaceSummary::memoryBytes).reversed())
                .toList();
        var caches = largestFirst.stream()
                .filter(space ->
                        looksLikeCache(space, view) && !view.subscriptions().isRelayed(space.namespace()))
                .toList();
        return Stream.of(
                        largestFirst.stream()
                                .filter(space ->
                                        view.evictable(space.namespace()).count() == 0)
                                .flatMap(space -> full(space).stream()),
                        caches.isEmpty() ? Stream.<Finding>empty() : Stream.of(suggestion(caches)),
                        overridden(view),
                        withLeftovers(view))
                .flatMap(findings -> findings)
                .toList();
    }

    /** No warning, because the operator may have chosen this as a repair. */
    private static Stream<Finding> overridden(KeyspaceView view) {
        return view.namespaces().stream()
                .filter(space -> space.isEvictable() && space.eviction().byApplication() == Evictable.NO)
                .map(space -> Finding.ok(
                        Check.NAMESPACE,
                        Subject.of(space.namespace().name()),
                        Measure.words(
                                "can lose entries: the operator's setting overrides the application's evictable=false."
                                        + " To keep them, run 'concord namespace update NAME --evictable unset'")));
    }

    /** No warning, because such a cache is correct and has all its hits. */
    private static Stream<Finding> withLeftovers(KeyspaceView view) {
        return view.namespaces().stream()
                .map(NamespaceSummary::namespace)
                .filter(cache -> view.subscriptions().leftovers(cache).entries())
                .map(cache -> Finding.ok(
                        Check.NAMESPACE,
                        Subject.of(cache.name()),
                        Measure.words("has local values, but still has shared entries, which slow down its evictions. "
                                + Leftovers.remedy(cache))));
    }

    private static Optional<Finding> full(NamespaceSummary space) {
        boolean mayEvict = !space.namespace().equals(Namespace.DEFAULT);
        return reachedLimit(space)
                .map(limit -> Finding.warning(
                        Check.NAMESPACE,
                        Subject.of(space.namespace().name()),
                        Measure.words("refuses new entries: it has " + limit),
                        "delete entries, or raise the limit with 'concord namespace update'"
                                + (mayEvict ? ". If it may lose entries, run " + MAKE_EVICTABLE : "")));
    }

    /** A limit of bytes is seldom met exactly. It counts as reached if an entry of average size does not fit. */
    private static Optional<String> reachedLimit(NamespaceSummary space) {
        var limits = space.settings();
        if (limits.entriesMax() > 0 && space.entries() >= limits.entriesMax()) {
            return Optional.of(space.entries() + " of " + limits.entriesMax() + " entries");
        }
        if (limits.bytesMax() > 0 && space.bytes() + space.bytes() / space.entries() > limits.bytesMax()) {
            return Optional.of(space.bytes() + " of " + limits.bytesMax() + " bytes");
        }
        return Optional.empty();
    }

    private static boolean looksLikeCache(NamespaceSummary space, KeyspaceView view) {
        var namespace = space.namespace();
        if (space.eviction().evictable() != Evictable.UNSET
                || namespace.equals(Namespace.DEFAULT)
                || PRECIOUS.matcher(namespace.name()).find()) {
            return false;
        }
        return hasOnlyCacheEntries(view, namespace, KeyRange.ALL);
    }

    /** Reads only the first entry of each type of key. The suggested command would evict plain entries, too. */
    private static boolean hasOnlyCacheEntries(KeyspaceView view, Namespace namespace, KeyRange keys) {
        var entries = view.range(namespace, keys);
        if (entries.count() == 0) {
            return true;
        }
        var first = entries.at(0);
        return CacheKeys.contains(first.key())
                ? hasOnlyCacheEntries(view, namespace, CacheKeys.afterTypeOf(first.key()))
                : first.value().contentType().startsWith(CACHE_TYPES);
    }

    /** No warning, because a cluster that was healthy before an upgrade must be so afterwards. */
    private static Finding suggestion(List<NamespaceSummary> caches) {
        var names = caches.stream()
                .limit(NAMED_MAX)
                .map(space -> "'" + space.namespace().name() + "'")
                .collect(Collectors.joining(", "));
        var more = caches.size() > NAMED_MAX ? " and " + (caches.size() - NAMED_MAX) + " more" : "";
        return Finding.ok(
                Check.NAMESPACE,
                Subject.CLUSTER,
                Measure.words("has caches that never make room: " + names + more + ". If they may lose entries, run "
                        + MAKE_EVICTABLE));
    }
}
