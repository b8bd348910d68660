package io.concord.transport.runtime;

/** Runs tasks after a delay. In tests, the test decides when the delay is over. */
public interface Timer {
    /**
     * Runs a short task on a thread that must not be blocked. It runs once, unless it {@linkplain RepeatedTask throws an error}.
     *
     * @return cancels the task if it has not run yet
     */
    Runnable after(long nanos, Runnable task);
}
