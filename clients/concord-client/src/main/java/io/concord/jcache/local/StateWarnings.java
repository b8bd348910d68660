package io.concord.jcache.local;

import io.concord.cache.local.MapAccess;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Warns once if the application uses a local cache like a store of state, for example for a counter. Thread-safe. */
final class StateWarnings {
    private static final int UPDATES_MAX = 3;
    private static final int KEYS_MAX = 1024;
    private static final long WATCHED_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** The end of each message. */
    final String remedy;

    private final MapAccess contents;

    /** Counts the updates of the last minute, by the hash codes of their keys. */
    private final Map<Integer, Integer> updates = new HashMap<>();

    /** The hash code of each thread's last hit. Null until a put replaces a value, so that most caches pay nothing. */
    private volatile @Nullable ThreadLocal<long[]> lastHit;

    /** Null until {@code containsKey} finds a value. */
    private volatile @Nullable LastQuestions questions;

    private long sinceNanos = System.nanoTime();

    StateWarnings(String cache, MapAccess contents) {
        this.contents = contents;
        this.remedy = "If the cache holds state, such as counters, locks or sessions, set concord.client.caches."
                + cache + ".values=shared, or give it preset=shared";
    }

    void hit(Object key) {
        forgetQuestion();
        var hits = lastHit;
        if (hits != null) {
            hits.get()[0] = key.hashCode();
        }
    }

    /** Notes that {@code containsKey} has found a value. */
    void contained(Object key) {
        var asked = questions;
        if (asked == null) {
            asked = new LastQuestions();
            questions = asked;
        }
        asked.note(key);
    }

    void removed(Object key) {
        var asked = questions;
        if (asked != null && asked.isLast(key)) {
            contents.warnOnce(
                    "has local values, but the application calls remove right after containsKey",
                    "containsKey sees only this instance, so a skipped remove leaves stale values in the other instances;"
                            + " call remove without that test. " + remedy);
        }
    }

    private void forgetQuestion() {
        var asked = questions;
        if (asked != null) {
            asked.forget();
        }
    }

    void stored(Object value) {
        forgetQuestion();
        if (value instanceof AtomicInteger || value instanceof AtomicLong || value instanceof LongAdder) {
            warnOfCounter();
        }
    }

    /** Notes a put over a present value. It is an update if the thread has just read that value. */
    synchronized void replaced(Object key) {
        var hits = lastHit;
        if (hits == null) {
            lastHit = ThreadLocal.withInitial(() -> new long[] {Long.MIN_VALUE});
        } else if (hits.get()[0] == key.hashCode()) {
            hits.remove();
            if (isRepeated(key)) {
                warnOfCounter();
            }
        }
    }

    /** Notes that a processor has left an absent entry alone. */
    synchronized void foundNothing(Object key) {
        if (isRepeated(key)) {
            contents.warnOnce(
                    "evicts a key again and again, because an entry processor finds no entry",
                    "the processor might remove the entry of another instance. To read, call get");
        }
    }

    private boolean isRepeated(Object key) {
        if (updates.size() >= KEYS_MAX || System.nanoTime() - sinceNanos > WATCHED_NANOS) {
            updates.clear();
            sinceNanos = System.nanoTime();
        }
        return updates.merge(key.hashCode(), 1, Integer::sum) >= UPDATES_MAX;
    }

    private void warnOfCounter() {
        contents.entries()
                .stateWatch
                .warn("each instance has its own counter, and a put erases those of the other instances");
    }

    void compared() {
        contents.warnOnce(
                "has local values, so putIfAbsent and replace are atomic only within each instance",
                "two instances can both succeed. " + remedy);
    }

    void iterated() {
        contents.warnOnce(
                "has local values, so its iterator finds only the entries of this instance",
                "a loop that removes entries misses the keys that only other instances have; call clear instead. "
                        + remedy);
    }
}
