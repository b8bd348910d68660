package io.concord.caffeine;

import static java.util.Objects.requireNonNullElse;

import com.github.benmanes.caffeine.cache.Expiry;
import io.concord.cache.internal.LocalEntries;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Asks the application's {@link Expiry} for the engine. Thread-safe. */
final class EntryExpiry implements LocalEntries.Expiry {
    private final LocalEntries entries;
    private final @Nullable Expiry<Object, Object> expiry;

    /** The remaining times of the values that puts are replacing. The engine drops such a value before it stores the next one. */
    private final Map<Object, OptionalLong> replaced = new ConcurrentHashMap<>();

    EntryExpiry(Options options, LocalEntries entries) {
        this.entries = entries;
        this.expiry = options.immediateRemoval() == null ? options.expiry() : null;
        if (expiry != null || options.immediateRemoval() != null) {
            entries.expireBy(this);
        }
    }

    /** Lets the next value of the key count as an update of the present one. Run the result when the put has ended. */
    Runnable beforePut(Object key) {
        var left = expiry == null ? OptionalLong.empty() : entries.leftNanos(key);
        if (left.isEmpty()) {
            return () -> {};
        }
        replaced.put(key, left);
        return () -> replaced.remove(key, left);
    }

    @Override
    public long afterWrite(Object key, Object value, long nowNanos, OptionalLong leftNanos) {
        if (expiry == null) {
            return 0;
        }
        var left = requireNonNullElse(replaced.remove(key), leftNanos);
        return left.isPresent()
                ? expiry.expireAfterUpdate(key, value, nowNanos, left.getAsLong())
                : expiry.expireAfterCreate(key, value, nowNanos);
    }

    @Override
    public long afterRead(Object key, Object value, long nowNanos, long leftNanos) {
        return expiry == null ? leftNanos : expiry.expireAfterRead(key, value, nowNanos, leftNanos);
    }
}
