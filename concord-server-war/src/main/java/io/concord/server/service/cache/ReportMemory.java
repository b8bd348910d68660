package io.concord.server.service.cache;

import io.concord.core.model.Author;
import io.concord.core.protocol.client.CacheCounts;
import io.concord.core.protocol.client.InstanceReport.Cache;
import io.concord.core.protocol.client.InstanceReport.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Bounds the heap that the reported caches take, by estimates. The instances of an application have equal settings, so those are
 * kept once. Not thread-safe.
 */
final class ReportMemory {
    static final long INSTANCE_BYTES = 800;

    /** A cache in one instance, with its counts of five minutes. */
    private static final long CACHE_BYTES = 1_150;

    private static final long SETTING_BYTES = 500;
    private static final long TABLE_BYTES = 200;

    private record Settings(Author author, List<Setting> all) {}

    private record Shared(List<Setting> all, int caches) {}

    private final long bytesMax;
    private final Map<Author, Long> bytesByAuthor = new HashMap<>();
    private final Map<Settings, Shared> shared = new HashMap<>();
    private long bytes;

    ReportMemory(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    boolean hasRoom(Author author) {
        return freeBytes(author) > 0;
    }

    /** Returns whether the next report may find no room. */
    boolean isNearlyFull(Author author) {
        return freeBytes(author) < bytesMax / 50;
    }

    /** An author gets three quarters of the room that the others leave, so it cannot displace them. */
    private long freeBytes(Author author) {
        long own = bytesByAuthor.getOrDefault(author, 0L);
        return (bytesMax - bytes + own) * 3 / 4 - own;
    }

    /** Returns whether a cache can replace its earlier report without more room. */
    static boolean fitsInto(Cache earlier, Cache cache) {
        return ownBytes(cache) <= ownBytes(earlier) && cache.settings().equals(earlier.settings());
    }

    /** Returns the copy to keep until {@link #release}. It has no counts. */
    Cache retain(Author author, Cache cache) {
        var settings = share(author, cache.settings(), 1);
        add(author, ownBytes(cache) + (settings.caches() == 1 ? settingsBytes(cache) : 0));
        return new Cache(
                cache.namespace(),
                cache.mode(),
                settings.all(),
                CacheCounts.NONE,
                cache.localEntries(),
                cache.problem(),
                cache.closed(),
                cache.tables(),
                cache.keys());
    }

    void release(Author author, Cache cache) {
        add(author, -ownBytes(cache));
        if (share(author, cache.settings(), -1).caches() == 0) {
            shared.remove(new Settings(author, cache.settings()));
            add(author, -settingsBytes(cache));
        }
    }

    /** @param moreBytes negative to free them */
    void add(Author author, long moreBytes) {
        bytes += moreBytes;
        bytesByAuthor.merge(author, moreBytes, Long::sum);
        bytesByAuthor.remove(author, 0L);
    }

    private Shared share(Author author, List<Setting> settings, int moreCaches) {
        return Objects.requireNonNull(shared.merge(
                new Settings(author, settings),
                new Shared(settings, moreCaches),
                (known, added) -> new Shared(known.all(), known.caches() + moreCaches)));
    }

    private static long ownBytes(Cache cache) {
        return CACHE_BYTES
                + TABLE_BYTES * cache.tables().size()
                + 2L * (cache.namespace().name().length() + cache.problem().length());
    }

    private static long settingsBytes(Cache cache) {
        return SETTING_BYTES * cache.settings().size();
    }
}
