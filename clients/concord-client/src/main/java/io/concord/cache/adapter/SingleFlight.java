package io.concord.cache.adapter;

import static java.util.Objects.requireNonNull;

import io.concord.jcache.api.CallContext;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Ends the endless loads of a popular key that the application reads with {@code get} and {@code put}. Of two overlapping loads, either
 * can be a change, so the later put evicts the key. That eviction overtakes the next load, and so on. If this happens to a key, its further
 * misses wait, and take turns in loading. The second turn overlaps no other load, so its put stays.
 *
 * <p>This class only delays callers, so it cannot cause a stale value. All times are those of {@link System#nanoTime}. Thread-safe.
 */
final class SingleFlight {
    private static final int KEYS_MAX = 256;
    private static final int OVERLAPS_MIN = 4;
    private static final int TURNS_MAX = 4;

    /** If the turns do not help, as when other instances evict the key, no caller waits for the time of this many loads. */
    private static final int LOADS_PER_PAUSE = 32;

    private static final int POLLS_PER_LOAD = 16;
    private static final long LOAD_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final long IDLE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    /** Allows for a busy processor. */
    private static final long SLACK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A transaction stores the value of its put a moment after it has reported its end. */
    private static final long SETTLING_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Map<Object, Flight> byKey = new ConcurrentHashMap<>();
    private final Runnable warnOfSlowLoads;

    /**
     * A put after a miss.
     *
     * @param overlaps whether the key has changed since the miss
     */
    record Load(Thread thread, long missedNanos, boolean overlaps) {}

    /** @param warnOfSlowLoads runs if the loads of a key overlap, and take too long to wait for them */
    SingleFlight(Runnable warnOfSlowLoads) {
        this.warnOfSlowLoads = warnOfSlowLoads;
    }

    /** One key, from its first overlapping load until its puts have stopped. */
    private static final class Flight {
        final long createdNanos = System.nanoTime();
        private long lastPutNanos = createdNanos;
        private long pauseEndNanos = createdNanos;

        /** The average time from a miss to the end of its put. */
        private long loadNanos;

        private long misses;
        private long puts;

        /** Counts only loads that began during this flight. A pooled thread's miss of an earlier request says nothing. */
        private long overlaps;

        private @Nullable Thread loader;
        private long turnBeganNanos;
        private int turns;

        synchronized void missed() {
            misses++;
        }

        /** Returns whether the loads keep overlapping, and are too slow for turns. */
        synchronized boolean putEnded(Load load) {
            lastPutNanos = System.nanoTime();
            long nanos = lastPutNanos - load.missedNanos();
            if (load.overlaps() && load.missedNanos() - createdNanos > 0) {
                overlaps++;
                loadNanos += (nanos - loadNanos) / Math.min(overlaps, OVERLAPS_MIN);
            } else if (puts == 0) {
                loadNanos = Math.min(nanos, LOAD_NANOS_MAX);
            }
            puts++;
            endTurnOf(load.thread());
            return keepsOverlapping() && loadNanos > LOAD_NANOS_MAX;
        }

        synchronized void endTurnOf(Thread thread) {
            loader = thread.equals(loader) ? null : loader;
        }

        synchronized void foundValue() {
            turns = 0;
        }

        /** If most misses load nothing, a caller would probably wait in vain. */
        private boolean keepsOverlapping() {
            return overlaps >= OVERLAPS_MIN && 2 * puts >= misses;
        }

        private long turnNanosMax() {
            return 2 * loadNanos + SLACK_NANOS;
        }

        synchronized boolean isIdle() {
            long lastNanos = loader == null ? lastPutNanos : turnBeganNanos;
            return System.nanoTime() - lastNanos > Math.max(IDLE_NANOS_MIN, turnNanosMax());
        }

        synchronized boolean hasTurns() {
            return keepsOverlapping() && loadNanos <= LOAD_NANOS_MAX && System.nanoTime() - pauseEndNanos >= 0;
        }

        /** Returns the time until this thread should ask again, or 0 if it may load now. */
        synchronized long ask(OptionalLong oldestData, long firstAskedNanos) {
            long now = System.nanoTime();
            if (!hasTurns()
                    || Thread.currentThread().equals(loader)
                    || now - firstAskedNanos > TURNS_MAX * turnNanosMax()) {
                return 0;
            }
            if (loader == null ? isQuiet(oldestData, now) : now - turnBeganNanos > turnNanosMax()) {
                beginTurnOrPause(now);
                return 0;
            }
            return Math.max(SETTLING_NANOS, loadNanos / POLLS_PER_LOAD);
        }

        /** A transaction that began before the last put cannot store its load, so it first leaves the turn to newer callers. */
        private boolean isQuiet(OptionalLong oldestData, long now) {
            boolean isOutdated = oldestData.isPresent() && oldestData.getAsLong() - lastPutNanos < 0;
            return now - lastPutNanos >= (isOutdated ? turnNanosMax() : SETTLING_NANOS);
        }

        private void beginTurnOrPause(long now) {
            if (loader == null && turns < TURNS_MAX) {
                loader = Thread.currentThread();
                turnBeganNanos = now;
                turns++;
            } else {
                loader = null;
                turns = 0;
                pauseEndNanos = now + LOADS_PER_PAUSE * loadNanos;
            }
        }
    }

    boolean isEmpty() {
        return byKey.isEmpty();
    }

    private @Nullable Flight flightOf(Object key) {
        var flight = byKey.isEmpty() ? null : byKey.get(key);
        if (flight != null && flight.isIdle()) {
            byKey.remove(key, flight);
            return null;
        }
        return flight;
    }

    /**
     * Call it before a read. Returns when the key has a value, or this thread may load it. Of several keys it waits for one, which is the same
     * for all callers.
     *
     * @param mustWait tests whether a key has no value, and this thread is not loading it already
     */
    void await(Collection<?> keys, CallContext call, Predicate<Object> mustWait) {
        Flight first = null;
        Object firstKey = null;
        for (var key : keys) {
            var flight = flightOf(key);
            boolean isEarlier = flight != null && (first == null || flight.createdNanos - first.createdNanos < 0);
            if (flight != null && isEarlier && flight.hasTurns() && mustWait.test(key)) {
                first = flight;
                firstKey = key;
            }
        }
        if (first != null) {
            await(first, requireNonNull(firstKey), call.oldestData(), mustWait);
        }
    }

    /** Polls, because the value can arrive in many ways, and only this rare case needs to know. */
    private static void await(Flight flight, Object key, OptionalLong oldestData, Predicate<Object> mustWait) {
        long since = System.nanoTime();
        for (long nanos = flight.ask(oldestData, since);
                nanos > 0 && !Thread.currentThread().isInterrupted();
                nanos = flight.ask(oldestData, since)) {
            LockSupport.parkNanos(nanos);
            if (!mustWait.test(key)) {
                flight.foundValue();
                return;
            }
        }
    }

    void missed(Object key) {
        var flight = flightOf(key);
        if (flight != null) {
            flight.missed();
        }
    }

    /** Call it when a put after a miss has taken effect or has failed. */
    void putEnded(Object key, Load load) {
        var flight = flightOf(key);
        if (flight == null && load.overlaps() && hasRoom()) {
            flight = byKey.computeIfAbsent(key, first -> new Flight());
        }
        if (flight != null && flight.putEnded(load)) {
            warnOfSlowLoads.run();
        }
    }

    private boolean hasRoom() {
        if (byKey.size() >= KEYS_MAX) {
            byKey.values().removeIf(Flight::isIdle);
        }
        return byKey.size() < KEYS_MAX;
    }

    /** Ends this thread's turn, if it has one, because it will put nothing. */
    void endTurn(Object key) {
        var flight = flightOf(key);
        if (flight != null) {
            flight.endTurnOf(Thread.currentThread());
        }
    }
}
