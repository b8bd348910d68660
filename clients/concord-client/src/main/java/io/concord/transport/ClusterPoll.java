package io.concord.transport;

import io.concord.telemetry.ClusterListener;
import io.concord.telemetry.ClusterStatus;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Asks for the status on a listener's thread, and reports the differences. A slow listener only delays its next request. */
final class ClusterPoll implements Runnable {
    private final StatusRequests statuses;
    private final ClusterListener listener;
    private final ListenerThread thread;
    private final Consumer<Runnable> afterInterval;
    private @Nullable ClusterStatus last;

    ClusterPoll(
            StatusRequests statuses,
            ClusterListener listener,
            ListenerThread thread,
            Consumer<Runnable> afterInterval) {
        this.statuses = statuses;
        this.listener = listener;
        this.thread = thread;
        this.afterInterval = afterInterval;
    }

    @Override
    public void run() {
        statuses.find(failure -> thread.call(() -> listener.onNoStatus(failure.message())))
                .ifPresent(now -> {
                    report(last == null ? now : last, now);
                    last = now;
                });
        afterInterval.accept(() -> thread.execute(this));
    }

    private void report(ClusterStatus before, ClusterStatus now) {
        if (!before.leader().equals(now.leader())) {
            thread.call(() -> listener.onLeaderChange(before, now));
        }
        if (!before.members().equals(now.members())) {
            thread.call(() -> listener.onMembersChange(before, now));
        }
        thread.call(() -> listener.onStatus(now));
    }
}
