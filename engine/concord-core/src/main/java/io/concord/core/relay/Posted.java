package io.concord.core.relay;

import org.jspecify.annotations.Nullable;

/** The notices of one request, and the subscribers that have not confirmed them. Not thread-safe. */
final class Posted {
    /** Whether the notices wait for a round. */
    final boolean isPaced;

    private final long number;
    private final Reader[] readers;
    private int unconfirmed;

    Posted(long number, Reader[] readers, boolean isPaced) {
        this.number = number;
        this.readers = readers;
        this.unconfirmed = readers.length;
        this.isPaced = isPaced;
    }

    /** Returns a subscriber that can still have the values. It begins with the last one of a round, because the others have mostly confirmed before it. */
    @Nullable Reader awaited() {
        for (; unconfirmed > 0; unconfirmed--) {
            var reader = readers[unconfirmed - 1];
            if (reader.confirmed < number && !reader.isOver) {
                return reader;
            }
        }
        return null;
    }
}
