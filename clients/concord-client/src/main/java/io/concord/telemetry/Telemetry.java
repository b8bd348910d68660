package io.concord.telemetry;

import java.time.Duration;

/**
 * Attaches listeners to one client or cache manager. Each listener has a thread of its own, so it delays no operation and no other
 * listener. If it throws, the client logs that and keeps calling it. Closing the client removes its listeners. Thread-safe.
 */
public interface Telemetry {
    /** Reports each operation that begins from now on, when it has ended. */
    Subscription onOperation(OperationListener listener);

    /**
     * Asks for the status of the cluster now, and again after each interval. The listener misses a change that is undone within an interval.
     *
     * @throws IllegalArgumentException if the interval is shorter than 100 ms
     */
    Subscription onCluster(Duration interval, ClusterListener listener);

    /** An attached listener. */
    interface Subscription extends AutoCloseable {
        /** Removes the listener, and drops the events that wait for it. A call that has begun continues. Idempotent. */
        @Override
        void close();
    }
}
