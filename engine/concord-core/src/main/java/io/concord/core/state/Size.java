package io.concord.core.state;

import io.concord.core.model.Entry;
import org.jspecify.annotations.Nullable;

/**
 * The size of some entries.
 *
 * @param bytes of their keys, values, content types and tags
 * @param tags a tag counts once for each entry that has it
 */
record Size(long entries, long bytes, long tags) {
    static final Size ZERO = new Size(0, 0, 0);

    static Size of(@Nullable Entry entry) {
        return entry == null
                ? ZERO
                : new Size(1, Space.bytesOf(entry), entry.tags().size());
    }

    Size plus(Size other) {
        return new Size(entries + other.entries, bytes + other.bytes, tags + other.tags);
    }

    Size minus(Size other) {
        return new Size(entries - other.entries, bytes - other.bytes, tags - other.tags);
    }

    long memoryBytes() {
        return Space.memoryBytes(bytes, entries, tags);
    }
}
