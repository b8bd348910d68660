package io.concord.cache.near;

import io.concord.transport.runtime.Timer;
import org.jspecify.annotations.Nullable;

/** Wakes a state machine when its next step is due. Thread-safe. */
public final class Alarm {
    private final Timer timer;
    private final Runnable task;
    private @Nullable Runnable cancel;
    private long dueNanos;

    public Alarm(Timer timer, Runnable task) {
        this.timer = timer;
        this.task = task;
    }

    /** Replaces the time. {@link Long#MAX_VALUE} turns the alarm off. */
    public synchronized void set(long waitNanos, long nowNanos) {
        if (cancel != null && (waitNanos == Long.MAX_VALUE || nowNanos + waitNanos != dueNanos)) {
            cancel.run();
            cancel = null;
        }
        if (cancel == null && waitNanos != Long.MAX_VALUE) {
            dueNanos = nowNanos + waitNanos;
            cancel = timer.after(waitNanos, this::ring);
        }
    }

    private void ring() {
        synchronized (this) {
            cancel = null;
        }
        task.run();
    }
}
