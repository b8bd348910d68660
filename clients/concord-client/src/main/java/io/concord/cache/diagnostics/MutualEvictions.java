package io.concord.cache.diagnostics;

import io.concord.cache.codec.keys.LocalKeys;
import io.concord.cache.objects.ValueDigest;
import io.concord.cache.setup.ExpiryRules;
import io.concord.core.model.Key;
import io.concord.core.operation.Invalidated.Slot;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Warns if several instances of the application keep evicting each other's value by calling {@code put} for the same key. Each such put sends
 * a hash of its value, the <i>digest</i>, so that the other instances keep an equal value. So the cause is that the values differ, or cannot
 * be compared. Thread-safe.
 *
 * <p>A value cannot be compared if it contains a lambda, a lock or an association that can still be loaded, or has more than
 * 200,000 parts. An ambiguous key has the same effect, and so has a cache whose evictions are written to the Raft log.
 */
final class MutualEvictions {
    private static final int KEYS_MAX = 256;
    private static final int LOSSES_MAX = 10;
    private static final long WATCHED_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final KeyChanges changed;
    private final Warning warn;

    /** A value that is missing after this time may have expired. */
    private final long lifeNanos;

    private final Map<Integer, Watched> byName = new HashMap<>();

    /** Only some of these puts search for outdated keys, because a search takes longer than a put. */
    private int putsWhileFull;

    /** Logs the warning. */
    interface Warning {
        /** Receives true if refreshes have made the puts, and false if the puts have followed misses. */
        void log(boolean isByRefresh, String reason);
    }

    /** One key since this instance has last evicted it. */
    private static final class Watched {
        long storedNanos;
        long digest;
        boolean isStored;
        boolean wasChanged;
        boolean isRefreshing;

        /** A stamp that includes the last put, if a change had overtaken that put; otherwise 0. */
        long overtakenStamp;

        int losses;
    }

    MutualEvictions(ExpiryRules expiry, KeyChanges changed, Warning warn) {
        this.changed = changed;
        this.warn = warn;
        this.lifeNanos = Stream.of(expiry.timeToLive(), expiry.timeToIdle())
                .min(Duration::compareTo)
                .filter(time -> time.compareTo(Duration.ofNanos(WATCHED_NANOS)) < 0)
                .map(time -> time.toNanos() / 2)
                .orElse(WATCHED_NANOS);
    }

    synchronized void compared(Key name, boolean isIntact) {
        var watched = byName.get(name.fingerprint());
        if (watched != null) {
            watched.wasChanged = !isIntact;
        }
    }

    void missing(LocalKeys.Named key, Object value, boolean isRelayed, long nowNanos) {
        if (!isLostOften(key, isRelayed, nowNanos)) {
            return;
        }
        var other = isRelayed
                ? "the instances put different values: by a timestamp, by the order of a list, or because callers change the object"
                : "its evictions need the log";
        warn.log(
                isRefreshing(key),
                key.isExact()
                        ? ValueDigest.ofAll(value).obstacle().orElse(other)
                        : "keys of the class " + key.key().getClass().getName() + " cannot be compared");
    }

    synchronized void refreshing(LocalKeys.Named key) {
        var watched = byName.get(key.name().fingerprint());
        if (watched != null) {
            watched.isRefreshing = true;
        }
    }

    private synchronized boolean isRefreshing(LocalKeys.Named key) {
        var watched = byName.get(key.name().fingerprint());
        return watched != null && watched.isRefreshing;
    }

    /**
     * A value with a digest counts as lost only if a put has removed it. An overtaken put counts only if another change has followed it,
     * because the puts of one instance can overtake each other, too.
     */
    private synchronized boolean isLostOften(LocalKeys.Named key, boolean isRelayed, long nowNanos) {
        int name = key.name().fingerprint();
        var watched = byName.get(name);
        if (watched == null
                || !(watched.isStored
                        || (watched.overtakenStamp != 0 && changed.isChangedSince(name, watched.overtakenStamp)))) {
            return false;
        }
        boolean mayBeByPut = !isRelayed
                || watched.digest == Slot.NO_DIGEST
                || watched.wasChanged
                || changed.hasOtherPut(name, watched.digest);
        watched.isStored = false;
        watched.overtakenStamp = 0;
        watched.losses = mayBeByPut && nowNanos - watched.storedNanos < lifeNanos ? watched.losses + 1 : 0;
        return watched.losses > 0 && watched.losses % LOSSES_MAX == 0;
    }

    void stored(LocalKeys.Named key, long digest, long nowNanos) {
        ended(key, digest, 0, nowNanos);
    }

    void overtaken(LocalKeys.Named key, long digest, long stamp, long nowNanos) {
        ended(key, digest, stamp, nowNanos);
    }

    private synchronized void ended(LocalKeys.Named key, long digest, long overtakenStamp, long nowNanos) {
        int name = key.name().fingerprint();
        if (byName.size() >= KEYS_MAX && ++putsWhileFull % KEYS_MAX == 0) {
            byName.values().removeIf(watched -> nowNanos - watched.storedNanos > WATCHED_NANOS);
        }
        var watched =
                byName.size() < KEYS_MAX ? byName.computeIfAbsent(name, first -> new Watched()) : byName.get(name);
        if (watched != null) {
            watched.isStored = overtakenStamp == 0;
            watched.overtakenStamp = overtakenStamp;
            watched.isRefreshing = false;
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
