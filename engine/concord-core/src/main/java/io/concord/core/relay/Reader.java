package io.concord.core.relay;

import io.concord.core.operation.Position;
import io.concord.core.state.Subscriber;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** The leader's knowledge of one subscriber that takes notices. Not thread-safe. */
final class Reader {
    final Writer client;
    final Lag lag = new Lag();
    final Deque<Poll> polls = new ArrayDeque<>(2);
    /** The notices that wait for this subscriber. Each waits for one subscriber at a time. */
    final List<Posted> awaiting = new ArrayList<>();

    Subscriber subscriber;
    /** The number of the last notice for the subscriber. */
    long posted;
    /** The number that the subscriber must confirm. It stays below {@link #posted} until the next round. */
    long due;

    long confirmed;
    /** The latest time at which the subscriber's lease can have begun. */
    long renewedMillis;
    /** The time between its last two renewals. */
    long renewalGapMillis;
    /** Whether the subscriber has no lease, and never gets one again. */
    boolean isOver;

    record Poll(Position seen, HeldRequest request) {}

    Reader(Subscriber subscriber, long renewedMillis) {
        this.subscriber = subscriber;
        this.client = Writer.of(subscriber);
        this.renewedMillis = renewedMillis;
    }
}
