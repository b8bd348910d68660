package io.concord.core.state;

import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.operation.Leftovers;
import org.jspecify.annotations.Nullable;

/**
 * All namespaces with the number and total size of their entries. Immutable. The default namespace always exists.
 *
 * @param tagCount the number of tags of all entries; a tag counts once for each entry that has it
 * @param evictableBytes approximate memory of the evictable namespaces
 * @param loadedBytes approximate memory of the loaded values in the namespaces that evict only those
 */
record Contents(
        PersistentMap<Namespace, Space> spaces,
        long entryCount,
        long tagCount,
        long bytes,
        long evictableBytes,
        long loadedBytes) {
    static final Contents EMPTY = new Contents(
            PersistentMap.<Namespace, Space>empty().put(Namespace.DEFAULT, Space.empty(NamespaceSettings.NONE)),
            0,
            0,
            0,
            0,
            0);

    @Nullable Space space(Namespace namespace) {
        return spaces.get(namespace);
    }

    Leftovers leftovers(Namespace namespace) {
        var space = spaces.get(namespace);
        return space == null ? Leftovers.NONE : space.leftovers();
    }

    @Nullable Entry get(EntryName at) {
        var space = spaces.get(at.namespace());
        return space == null ? null : space.entries().get(at.key());
    }

    long memoryBytes() {
        return Space.memoryBytes(bytes, entryCount, tagCount);
    }

    /** Returns the contents with a new or changed namespace. */
    Contents with(Namespace namespace, Space space) {
        var before = spaces.get(namespace);
        return counted(spaces.put(namespace, space), before, space);
    }

    Contents without(Namespace namespace) {
        return counted(spaces.remove(namespace), spaces.get(namespace), null);
    }

    private Contents counted(PersistentMap<Namespace, Space> changed, @Nullable Space before, @Nullable Space after) {
        return new Contents(
                changed,
                entryCount + sizeOf(after) - sizeOf(before),
                tagCount + tagsOf(after) - tagsOf(before),
                bytes + bytesOf(after) - bytesOf(before),
                evictableBytes + evictableOf(after) - evictableOf(before),
                loadedBytes + loadedOf(after) - loadedOf(before));
    }

    private static long loadedOf(@Nullable Space space) {
        return space != null && space.eviction().evictsOnlyLoads()
                ? space.sizes().loaded().memoryBytes()
                : 0;
    }

    private static long evictableOf(@Nullable Space space) {
        return space != null && space.isEvictable() ? space.memoryBytes() : 0;
    }

    private static long sizeOf(@Nullable Space space) {
        return space == null ? 0 : space.entries().size();
    }

    private static long tagsOf(@Nullable Space space) {
        return space == null ? 0 : space.tagCount();
    }

    private static long bytesOf(@Nullable Space space) {
        return space == null ? 0 : space.bytes();
    }
}
