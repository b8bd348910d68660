package io.concord.core.state;

import io.concord.core.model.Entry;
import io.concord.core.model.EvictionSettings;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.operation.DataOperation;

/**
 * A namespace at one revision.
 *
 * @param settings those in force, from the operator or the application
 * @param operatorSettings those that the operator has set
 * @param bytes total size of its keys, values, content types and tags
 * @param memoryBytes approximate memory of its entries, with the objects that hold them
 * @param evictions number of evicted entries since it was created
 */
public record NamespaceSummary(
        Namespace namespace,
        NamespaceSettings settings,
        NamespaceSettings operatorSettings,
        EvictionSettings eviction,
        long entries,
        long bytes,
        long memoryBytes,
        long evictions) {
    static NamespaceSummary of(Namespace namespace, Space space) {
        return new NamespaceSummary(
                namespace,
                space.settingsInForce(),
                space.settings(),
                space.eviction(),
                space.entries().size(),
                space.bytes(),
                space.memoryBytes(),
                space.evictions());
    }

    public boolean isEvictable() {
        return eviction.isEvictable();
    }

    /** Returns the part of {@link #bytes} that an entry has. */
    public static long bytesOf(Entry entry) {
        return Space.bytesOf(entry);
    }

    /** Returns the part of {@link #memoryBytes} that an entry has. */
    public static long memoryBytesOf(Entry entry) {
        return Space.memoryBytes(bytesOf(entry), 1, entry.tags().size());
    }

    /** Returns the part of {@link #memoryBytes} that the entry of a put will have. */
    public static long memoryBytesOf(DataOperation.Put put) {
        return Space.memoryBytes(
                Space.bytesOf(put.at().key(), put.value(), put.tags()),
                1,
                put.tags().size());
    }
}
