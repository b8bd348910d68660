package io.concord.transport;

import java.time.Duration;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The options of one operation. A connection may ignore them.
 *
 * @param left the time limit, if it is shorter than that of the connection
 * @param waiter completes the operation's stage in place of a callback thread. The connection's reader calls it, so it must only queue
 *     the task
 * @param trustsClocks whether a leader may answer a read without asking a majority, because its clock shows that no other member
 *     can be the leader yet
 * @param inBackground whether no caller waits for a fill, so that it may wait for further fills
 */
public record Handling(Duration left, @Nullable Executor waiter, boolean trustsClocks, boolean inBackground) {
    public static final Handling USUAL = new Handling(Duration.ofNanos(Long.MAX_VALUE), null, false, false);

    public Handling within(Duration time) {
        return new Handling(time, waiter, trustsClocks, inBackground);
    }

    public Handling completedBy(@Nullable Executor other) {
        return new Handling(left, other, trustsClocks, inBackground);
    }

    public Handling trustingClocks() {
        return new Handling(left, waiter, true, inBackground);
    }
}
