package io.concord.server.service.cache;

import io.concord.core.command.Command;
import io.concord.core.model.CacheKeys;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.state.EvictableEntries;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.NamespaceSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the entries to evict: the least popular ones of a random sample. A cache shrinks to its own limits, and if the store needs
 * room, the largest caches shrink first. Only the choice goes into the log, so another policy needs no new format. For one thread.
 */
public final class EvictionPolicy {
    private static final int SAMPLES_PER_VICTIM = 16;
    private static final int SAMPLES_MIN = 64;

    /** Keeps a commit well below the size of the recent commits, so that watchers can follow. */
    static final long COMMAND_BYTES_MAX = 4L << 20;

    /** A cache shrinks by this fraction more than it must, so that one command makes room for many writes. */
    private static final int SPARE_DIVISOR = 200;

    private record Candidate(Entry entry, double popularity) {
        static final Comparator<Candidate> WORST_FIRST = Comparator.comparingDouble(Candidate::popularity)
                .thenComparingLong(candidate -> candidate.entry().revision());
    }

    /** The amounts by which a cache is too large. */
    private record Excess(long entries, long bytes, long memoryBytes) {
        boolean exists() {
            return entries > 0 || bytes > 0 || memoryBytes > 0;
        }

        Excess without(Entry entry) {
            return new Excess(
                    entries - 1,
                    bytes - NamespaceSummary.bytesOf(entry),
                    memoryBytes - NamespaceSummary.memoryBytesOf(entry));
        }

        /** Returns how many entries of average size the next command removes. */
        int victimsIn(EvictableEntries cache) {
            double part = Math.max((double) bytes / cache.bytes(), (double) memoryBytes / cache.memoryBytes());
            return (int) Math.min(Command.Evict.KEYS_MAX, Math.max(entries, (long) Math.ceil(part * cache.count())));
        }
    }

    private final CacheUse use;
    private final Random random;

    /** The victims of each cache that were lent, so that the last command has only recalled them. */
    private Map<Namespace, List<Key>> recalled = Map.of();

    public EvictionPolicy(CacheUse use, Random random) {
        this.use = use;
        this.random = random;
    }

    /**
     * Returns a command for each cache that is too large. A large excess needs several calls.
     *
     * @param cachesBytesMax the memory that all caches may use, see {@link MemoryShares}
     * @param nowMillis since the epoch
     */
    public List<Command.Evict> choose(KeyspaceView view, long cachesBytesMax, long nowMillis) {
        var caches = view.namespaces().stream()
                .filter(space -> view.evictable(space.namespace()).count() > 0)
                .toList();
        long shareBytes = share(caches.stream().map(cache -> view.evictable(cache.namespace())), cachesBytesMax);
        var commands = new ArrayList<Command.Evict>();
        var stillRecalled = new HashMap<Namespace, List<Key>>();
        for (var cache : caches) {
            var limits = cache.settings();
            var excess = new Excess(
                    above(cache.entries(), limits.entriesMax()),
                    above(cache.bytes(), limits.bytesMax()),
                    above(view.evictable(cache.namespace()).memoryBytes(), shareBytes));
            if (excess.exists()) {
                var name = cache.namespace();
                var victims = victims(view, cache, excess);
                stillRecalled.put(
                        name,
                        victims.stream()
                                .filter(key -> view.loans().isLent(name, key))
                                .toList());
                var due = victims.stream()
                        .filter(key -> !view.loans().isRecalled(name, key))
                        .toList();
                if (!due.isEmpty()) {
                    commands.add(new Command.Evict(nowMillis, name, view.revision(), due));
                }
            }
        }
        recalled = stillRecalled;
        return commands;
    }

    /** Returns the memory that each cache may use, so that all fit and small ones stay whole; 0 if all fit as they are. */
    private static long share(Stream<EvictableEntries> caches, long totalBytes) {
        var sizes = caches.mapToLong(EvictableEntries::memoryBytes).sorted().toArray();
        long left = totalBytes;
        for (int i = 0; i < sizes.length; i++) {
            long share = left / (sizes.length - i);
            if (sizes[i] > share) {
                return Math.max(1, share);
            }
            left -= sizes[i];
        }
        return 0;
    }

    private static long above(long size, long limit) {
        return limit > 0 && size > limit ? size - limit + limit / SPARE_DIVISOR : 0;
    }

    private List<Key> victims(KeyspaceView view, NamespaceSummary cache, Excess excess) {
        var evictable = view.evictable(cache.namespace());
        int count = excess.victimsIn(evictable);
        var popularity = use.popularity(cache.namespace());
        var name = cache.namespace();
        var earlier = recalled.getOrDefault(name, List.of());
        // A dead client must not stop the eviction, so only one recall is open at a time.
        boolean mayRecall = earlier.stream().noneMatch(key -> view.loans().isRecalled(name, key));
        var sampled = sample(evictable, Math.max(SAMPLES_MIN, count * SAMPLES_PER_VICTIM))
                .filter(entry -> !entry.key().text().startsWith(CacheKeys.MARK_PREFIX))
                .filter(entry -> mayRecall || !view.loans().isLent(name, entry.key()))
                .map(entry -> new Candidate(entry, popularity.of(entry.key())))
                .sorted(Candidate.WORST_FIRST)
                .map(Candidate::entry);
        var worst = Stream.concat(earlier.stream().flatMap(key -> view.get(name, key).stream()), sampled)
                .filter(entry -> evictable.covers(entry.tags()))
                .limit(count)
                .iterator();
        var keys = new LinkedHashSet<Key>();
        var left = excess;
        while (worst.hasNext() && left.exists() && excess.bytes() - left.bytes() < COMMAND_BYTES_MAX) {
            var entry = worst.next();
            if (keys.add(entry.key())) {
                left = left.without(entry);
            }
        }
        return List.copyOf(keys);
    }

    /** Divides the entries into equal parts, and returns a random entry of each. */
    private Stream<Entry> sample(EvictableEntries entries, int size) {
        var byPosition = entries.byPosition();
        long count = entries.count();
        int parts = (int) Math.min(size, count);
        return IntStream.range(0, parts)
                .mapToObj(part ->
                        byPosition.apply((int) random.nextLong(count * part / parts, count * (part + 1) / parts)));
    }
}
