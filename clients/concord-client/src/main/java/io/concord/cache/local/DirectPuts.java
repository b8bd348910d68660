package io.concord.cache.local;

import io.concord.cache.local.values.ChangedKeys;
import io.concord.cache.objects.ValueDigest;
import io.concord.cache.setup.ExpiryRules;
import io.concord.core.model.Key;
import io.concord.core.operation.Invalidated.Slot;
import io.concord.jcache.codec.LocalKeys;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The puts of one cache that may be loads, because the application calls {@code get} and {@code put} itself. Each gets a digest, so
 * that other instances keep an equal value. If the instances evict each other all the same, the log says why. Thread-safe.
 */
final class DirectPuts {
    private static final int KEYS_MAX = 256;
    private static final int LOSSES_MAX = 10;
    private static final long WATCHED_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final ChangedKeys changed;
    private final Consumer<String> warn;

    /** A value that is missing after this time may have expired. */
    private final long lifeNanos;

    private final Map<Integer, Watched> byName = new HashMap<>();

    /** One key since this instance has last evicted it. */
    private static final class Watched {
        long storedNanos;
        long digest;
        boolean isStored;
        boolean wasChanged;
        int losses;
    }

    /** @param warn gets the reason why the instances evict each other */
    DirectPuts(ExpiryRules expiry, ChangedKeys changed, Consumer<String> warn) {
        this.changed = changed;
        this.warn = warn;
        this.lifeNanos = Stream.of(expiry.timeToLive(), expiry.timeToIdle())
                .min(Duration::compareTo)
                .filter(time -> time.compareTo(Duration.ofNanos(WATCHED_NANOS)) < 0)
                .map(time -> time.toNanos() / 2)
                .orElse(WATCHED_NANOS);
    }

    /** Returns whether a stored value has the digest of a put now. The application may have changed the object. */
    boolean matches(Key name, WeighedValue stored, long digest) {
        boolean isIntact = stored.digestFor(name) == digest;
        synchronized (this) {
            var watched = byName.get(name.fingerprint());
            if (watched != null) {
                watched.wasChanged = !isIntact;
            }
        }
        return isIntact;
    }

    /** Notes a put of a key that this instance has no value for. */
    void missing(LocalKeys.Named key, Object value, boolean isRelayed, long nowNanos) {
        if (!isLostOften(key, isRelayed, nowNanos)) {
            return;
        }
        var other = isRelayed
                ? "the instances put different values: by a timestamp, by the order of a list, or because callers change the object"
                : "its evictions need the log";
        warn.accept(
                key.isExact()
                        ? ValueDigest.ofAll(value).obstacle().orElse(other)
                        : "keys of the class " + key.key().getClass().getName() + " cannot be compared");
    }

    /** A value with a digest counts as lost only if a put has removed it. */
    private synchronized boolean isLostOften(LocalKeys.Named key, boolean isRelayed, long nowNanos) {
        int name = key.name().fingerprint();
        var watched = byName.get(name);
        if (watched == null || !watched.isStored) {
            return false;
        }
        boolean mayBeByPut = !isRelayed
                || watched.digest == Slot.NO_DIGEST
                || watched.wasChanged
                || changed.hasOtherPut(name, watched.digest);
        watched.isStored = false;
        watched.losses = mayBeByPut && nowNanos - watched.storedNanos < lifeNanos ? watched.losses + 1 : 0;
        return watched.losses > 0 && watched.losses % LOSSES_MAX == 0;
    }

    synchronized void stored(LocalKeys.Named key, long digest, long nowNanos) {
        int name = key.name().fingerprint();
        if (byName.size() >= KEYS_MAX && !byName.containsKey(name)) {
            byName.values().removeIf(watched -> nowNanos - watched.storedNanos > WATCHED_NANOS);
        }
        var watched =
                byName.size() < KEYS_MAX ? byName.computeIfAbsent(name, first -> new Watched()) : byName.get(name);
        if (watched != null) {
            watched.isStored = true;
            watched.wasChanged = false;
            watched.digest = digest;
            watched.storedNanos = nowNanos;
        }
    }

    /** An application that evicts has a reason to load again. */
    synchronized void evicted(int name) {
        byName.remove(name);
    }

    synchronized void cleared() {
        byName.clear();
    }
}
