package io.concord.cache.local;

import io.concord.cache.local.values.LocalMap;
import io.concord.core.model.Tags;
import io.concord.core.operation.Invalidated.Slot;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The objects that a local cache without a key prefix has in memory. The caller must check that they are valid. No method counts as a use. */
public record MapAccess(LocalBackend entries) {
    public @Nullable Object peek(Object key) {
        var entry = entries.cache.values.peek(key, entries.clock());
        return entry == null ? null : entry.value();
    }

    public List<Object> keys() {
        return entries.cache.live(entries.clock()).map(LocalMap.Entry::key).toList();
    }

    /** Returns an action that gives the key's next value the expiry of its present value. It does nothing if there is none. */
    public Runnable keepExpiry(Object key, Object next) {
        long now = entries.clock();
        var present = entries.cache.values.peek(key, now);
        if (present == null) {
            return () -> {};
        }
        long end = now + present.leftNanos(now);
        return () -> expireIn(key, next, end - entries.clock());
    }

    /** Sets the remaining time to live of this object; {@link Long#MAX_VALUE} for no expiry. */
    public void expireIn(Object key, Object value, long nanos) {
        entries.cache.values.expireIn(key, value, nanos, entries.clock());
    }

    /** Returns whether the key has been invalidated after the stamp. A put with a digest does not count, because it may be a load. */
    public boolean isEvictedSince(Object key, long stamp) {
        if (entries.stamp() == stamp) {
            return false;
        }
        var named = entries.named(key);
        var changed = entries.cache.changed;
        return entries.cache.isChangedSince(
                entries.fingerprints(named, Tags.NONE),
                stamp,
                changed.lastDigest(named.name().fingerprint()));
    }

    /** Returns whether a load with this stamp is outdated by more than the puts of this instance. */
    public boolean isRemovedSince(Object key, long stamp) {
        return entries.cache.refuses(new int[0], stamp, Slot.NO_DIGEST)
                || IntStream.of(entries.fingerprints(entries.named(key), Tags.NONE))
                        .anyMatch(fingerprint -> entries.cache.changed.isRemovedSince(fingerprint, stamp));
    }

    public void warnOnce(String fact, String reason) {
        entries.cache.warnOnce(fact, reason);
    }
}
