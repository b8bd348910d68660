package io.concord.cache.diagnostics;

import io.concord.core.operation.Invalidated.Slot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects that the application keeps the only copy of some data, such as a counter, in a local cache. It watches a sample of the keys
 * that other instances have put, by their fingerprints. Only a digest tells a put from an eviction, and Hibernate sends none.
 * Thread-safe.
 */
public final class StateSigns {
    private static final int KEYS_MAX = 256;
    private static final long WATCHED_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** A single loss can be a deleted row or a rollback. */
    private static final int LOSSES_MAX = 3;

    /** The time after a direct miss within which a put must follow. */
    private static final long LOAD_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** The way in which this instance loses the puts of other instances. */
    enum Sign {
        /** It misses their keys, and has never loaded a value. */
        NEVER_LOADED,
        /** It always replaces their values by the same first value, and then updates that value. */
        OVERWRITTEN
    }

    /**
     * The result of a load, or the value of a put after a miss.
     *
     * @param digest the digest that a put of the value has
     * @param content a hash of the value without its key
     */
    record Answer(boolean isEmpty, long digest, long content) {}

    private record Miss(int name, long nanos) {}

    private static final class Watched {
        long sinceNanos;
        long otherDigest;
        long ownDigest = Slot.NO_DIGEST;

        /** Whether no read has missed the other instance's put yet. Each put is lost at most once. */
        boolean isUnread;

        /** Whether a direct miss waits for its put. */
        boolean isMissed;
    }

    private final KeyChanges changed;
    private final Map<Integer, Watched> byName = new LinkedHashMap<>();
    private final Deque<Miss> misses = new ArrayDeque<>();
    private volatile Consumer<Sign> listener = sign -> {};
    private volatile boolean isWatching;
    private volatile boolean hasSource;
    private volatile boolean hasEnded;
    private int unloaded;

    /** The last answer with a value. The next two fields describe the time since its content has changed. */
    private @Nullable Answer start;

    private int restarts;
    private boolean hasUpdated;

    public StateSigns(KeyChanges changed) {
        this.changed = changed;
    }

    /** Sets the listener, which gets at most one sign. */
    void reportTo(Consumer<Sign> next) {
        listener = next;
    }

    /** Returns whether any key is watched. */
    boolean isWatching() {
        return isWatching;
    }

    /** Notes the changes of other instances. */
    public void noticed(List<Slot> changes, long nowNanos) {
        for (var change : changes) {
            if (change.digest() != Slot.NO_DIGEST && !hasEnded) {
                watch(change, nowNanos);
            }
        }
    }

    private synchronized void watch(Slot put, long nowNanos) {
        var watched = byName.get(put.fingerprint());
        if (watched == null) {
            if (hasEnded || !makeRoom(nowNanos)) {
                return;
            }
            watched = new Watched();
            watched.sinceNanos = nowNanos;
            byName.put(put.fingerprint(), watched);
            isWatching = true;
        }
        watched.otherDigest = put.digest();
        watched.isUnread = true;
    }

    /** Young keys stay, or a busy cache would forget each code before its user has entered it. */
    private boolean makeRoom(long nowNanos) {
        var oldest = byName.values().iterator();
        if (byName.size() >= KEYS_MAX && nowNanos - oldest.next().sinceNanos > WATCHED_NANOS) {
            oldest.remove();
        }
        return byName.size() < KEYS_MAX;
    }

    /** Returns whether the key's last change is a put of another instance that no read has missed yet. */
    synchronized boolean isUnread(int name) {
        var watched = byName.get(name);
        return watched != null && watched.isUnread && changed.lastDigest(name) == watched.otherDigest;
    }

    synchronized boolean isMissed(int name) {
        var watched = byName.get(name);
        return watched != null && watched.isMissed;
    }

    /** Notes a miss of a read that has neither a method nor a loader. */
    synchronized void missed(int name, long nowNanos) {
        var watched = byName.get(name);
        if (watched != null && isUnread(name)) {
            watched.isUnread = false;
            watched.isMissed = true;
            if (!hasSource && misses.size() < KEYS_MAX) {
                misses.add(new Miss(name, nowNanos));
            }
        }
    }

    boolean hasSource() {
        return hasSource;
    }

    /** Notes that a method or a loader has found a value, for any key. */
    void foundSource() {
        hasSource = true;
    }

    /** Notes the answer for a key that {@link #isUnread} or {@link #isMissed}. */
    synchronized void answered(int name, Answer answer) {
        var watched = byName.get(name);
        if (watched == null || !(watched.isUnread || watched.isMissed)) {
            return;
        }
        watched.isUnread = false;
        watched.isMissed = false;
        misses.removeIf(miss -> miss.name() == name);
        boolean isLost = answer.digest() != watched.otherDigest;
        if (answer.isEmpty()) {
            unloaded += isLost ? 1 : 0;
        } else {
            answeredWithValue(answer, isLost);
        }
        judge();
    }

    /** An equal value does not end the watch, because two counters also begin with equal values. */
    private void answeredWithValue(Answer answer, boolean isLost) {
        unloaded = 0;
        if (!isLost) {
            foundSource();
        }
        if (start != null && start.content() != answer.content()) {
            restarts = 0;
            hasUpdated = false;
            if (hasSource) {
                end();
            }
        }
        start = answer;
        restarts += isLost ? 1 : 0;
    }

    /** Notes any put of this instance. */
    synchronized void put(int name, long digest) {
        var watched = byName.get(name);
        if (watched != null) {
            hasUpdated |= watched.ownDigest != Slot.NO_DIGEST && watched.ownDigest != digest;
            watched.ownDigest = digest;
            watched.isUnread = false;
            judge();
        }
    }

    public synchronized void tick(long nowNanos) {
        while (!misses.isEmpty() && nowNanos - misses.element().nanos() >= LOAD_NANOS) {
            misses.remove();
            unloaded++;
        }
        judge();
    }

    private void judge() {
        boolean isOverwritten = restarts >= LOSSES_MAX && hasUpdated;
        if (!hasEnded && (isOverwritten || (unloaded >= LOSSES_MAX && !hasSource))) {
            end();
            listener.accept(isOverwritten ? Sign.OVERWRITTEN : Sign.NEVER_LOADED);
        }
    }

    private void end() {
        hasEnded = true;
        isWatching = false;
        byName.clear();
        misses.clear();
    }
}
