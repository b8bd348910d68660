package io.concord.server.raft.node;

import io.concord.core.state.Subscriber;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The last subscribers that were suspended while a writer waited. In an outage all are late, and none is to blame. Not thread-safe. */
final class SubscriberDelays {
    private static final int DELAYS_MAX = 16;

    /** An outage shows this long after its beginning, at the latest. */
    private static final long BEFORE_OUTAGE_NANOS = TimeUnit.MILLISECONDS.toNanos(1_500);

    /** The time in which clients find the cluster again. */
    private static final long AFTER_OUTAGE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private record Delay(Subscriber subscriber, long nanoTime) {}

    private final Map<Long, Delay> delays = new LinkedHashMap<>();
    private final List<Long> unshared = new ArrayList<>();
    /** The leader names a subscriber only after its removal. */
    private final Map<Long, Subscriber> suspended = new LinkedHashMap<>();

    private long calmNanos;

    SubscriberDelays(long nowNanos) {
        this.calmNanos = nowNanos;
    }

    /** Notes that the cluster does not serve its clients now. */
    void outage(long sinceNanos, long nowNanos) {
        delays.values().removeIf(delay -> sinceNanos - delay.nanoTime() < BEFORE_OUTAGE_NANOS);
        calmNanos = nowNanos + AFTER_OUTAGE_NANOS;
    }

    void noteSuspended(Subscriber subscriber) {
        suspended.put(subscriber.id(), subscriber);
        if (suspended.size() > DELAYS_MAX) {
            suspended.remove(suspended.keySet().iterator().next());
        }
    }

    /** Adds one of the last suspended subscribers. */
    void addSuspended(long id, long nowNanos) {
        var subscriber = suspended.get(id);
        if (subscriber != null) {
            add(subscriber, nowNanos);
        }
    }

    /** Returns whether the delay counts, and is new. */
    boolean add(Subscriber subscriber, long nowNanos) {
        if (nowNanos - calmNanos < 0 || delays.putIfAbsent(subscriber.id(), new Delay(subscriber, nowNanos)) != null) {
            return false;
        }
        unshared.add(subscriber.id());
        if (delays.size() > DELAYS_MAX) {
            delays.remove(delays.keySet().iterator().next());
        }
        return true;
    }

    /** Returns each subscriber once, when no outage can excuse its delay any more. */
    List<Long> takeCertain(long nowNanos) {
        unshared.retainAll(delays.keySet());
        var certain = delays.values().stream()
                .filter(delay -> nowNanos - delay.nanoTime() >= BEFORE_OUTAGE_NANOS)
                .map(delay -> delay.subscriber().id())
                .filter(unshared::contains)
                .toList();
        unshared.removeAll(certain);
        return certain;
    }

    List<Subscriber> since(long nanoTime) {
        return delays.values().stream()
                .filter(delay -> delay.nanoTime() - nanoTime > 0)
                .map(Delay::subscriber)
                .toList();
    }
}
