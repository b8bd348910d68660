package io.concord.caffeine;

import com.github.benmanes.caffeine.cache.Expiry;
import io.concord.cache.adapter.LocalEntries;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application's {@link Expiry} for the engine.
 *
 * @param expiry null if each value leaves at once
 */
record EntryExpiry(@Nullable Expiry<Object, Object> expiry) implements LocalEntries.Expiry {
    static void apply(Options options, LocalEntries entries) {
        if (options.immediateRemoval() != null) {
            entries.expireBy(new EntryExpiry(null));
        } else if (options.expiry() != null) {
            entries.expireBy(new EntryExpiry(options.expiry()));
        }
    }

    @Override
    public long afterWrite(Object key, Object value, long nowNanos, OptionalLong leftNanos) {
        if (expiry == null) {
            return 0;
        }
        return leftNanos.isPresent()
                ? expiry.expireAfterUpdate(key, value, nowNanos, leftNanos.getAsLong())
                : expiry.expireAfterCreate(key, value, nowNanos);
    }

    @Override
    public long afterRead(Object key, Object value, long nowNanos, long leftNanos) {
        return expiry == null ? leftNanos : expiry.expireAfterRead(key, value, nowNanos, leftNanos);
    }
}
