package io.concord.core.state;

import io.concord.core.command.Command;
import io.concord.core.operation.Subscribe;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;

/**
 * Decides when the leader suspends a subscriber that is late or silent, and when it removes one. These timers are not replicated:
 * a new leader counts again. Not thread-safe.
 */
public final class Dismissals {
    /** How often {@link #next} should be called. */
    public static final long INTERVAL_MILLIS = 50;

    private static final long OWING_MILLIS_MAX = 500;
    private static final long SILENT_MILLIS_MAX = 1_500;

    /** A longer time between two calls is a pause of this member, which must not count against subscribers. */
    private static final long STEP_MILLIS_MAX = 250;

    /**
     * The requests of a subscriber that a member knows of.
     *
     * @param stamp the highest confirmed stamp
     * @param count changes with each request
     * @param notice the highest confirmed number of a notice; only the leader knows it
     * @param noticeDue the number of the last notice for the subscriber
     * @param isRemovable whether the leader knows that its last lease has ended
     */
    public record Heard(long stamp, long count, long notice, long noticeDue, boolean isRemovable) {
        public static final Heard NEVER = new Heard(0, 0);

        public Heard(long stamp, long count) {
            this(stamp, count, 0, 0, false);
        }
    }

    private final Map<Long, Timers> timers = new TreeMap<>();
    private long lastMillis;

    /**
     * Advances the timers, and returns the command that is due.
     *
     * @param nowMillis a monotonic time, read after the view was taken: no lease begins after a suspension is visible
     * @param wallMillis the time for the command
     */
    public Optional<Command.Dismiss> next(
            KeyspaceView view, LongFunction<Heard> heard, long nowMillis, long wallMillis) {
        long stepMillis = Math.min(nowMillis - lastMillis, STEP_MILLIS_MAX);
        lastMillis = nowMillis;
        var subscriptions = view.subscriptions();
        var all = subscriptions.all();
        var suspended = new ArrayList<Long>();
        var removed = new ArrayList<Long>();
        for (var subscriber : all) {
            var its = timers.computeIfAbsent(subscriber.id(), first -> new Timers());
            var known = heard.apply(subscriber.id());
            its.advance(subscriptions, subscriber, known, stepMillis);
            if (its.suspendedMillis >= Subscribe.LEASE_MILLIS || known.isRemovable()) {
                removed.add(subscriber.id());
            } else if (!subscriber.suspended()
                    && (its.owingMillis >= OWING_MILLIS_MAX || its.silentMillis >= SILENT_MILLIS_MAX)) {
                suspended.add(subscriber.id());
            }
        }
        if (timers.size() > all.size()) {
            timers.keySet().removeIf(id -> subscriptions.find(id).isEmpty());
        }
        return suspended.isEmpty() && removed.isEmpty()
                ? Optional.empty()
                : Optional.of(new Command.Dismiss(wallMillis, suspended, removed));
    }

    /** Returns for how long a subscriber had owed a confirmation at the last call of {@link #next}. */
    public long owingMillis(long subscriber) {
        var its = timers.get(subscriber);
        return its == null ? 0 : its.owingMillis;
    }

    /** Each timer starts at the call that first sees its condition. */
    private static final class Timers {
        private long count = -1;
        private long silentMillis;
        private long owedStamp;
        private long owedNotice;
        private long owingMillis;
        private boolean wasSuspended;
        private long suspendedMillis;

        void advance(Subscriptions all, Subscriber subscriber, Heard heard, long stepMillis) {
            silentMillis = heard.count() == count ? silentMillis + stepMillis : 0;
            count = heard.count();
            if (heard.stamp() < owedStamp || heard.notice() < owedNotice) {
                owingMillis += stepMillis;
            } else {
                owedStamp = all.owed(subscriber, heard.stamp());
                owedNotice = heard.noticeDue();
                owingMillis = 0;
            }
            suspendedMillis += wasSuspended ? stepMillis : 0;
            wasSuspended = subscriber.suspended();
        }
    }
}
