package io.concord.server.raft.member;

import java.lang.System.Logger.Level;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Stops the node after an error that must never happen. It keeps the first reason, and nothing is acknowledged afterwards. Only a
 * restart can bring the node back.
 */
public final class FailStop {
    private static final System.Logger LOG = System.getLogger(FailStop.class.getName());

    private final AtomicReference<String> reason = new AtomicReference<>();
    private final Runnable stop;

    /** @param stop leaves the cluster; called at most once, on a thread of its own */
    public FailStop(Runnable stop) {
        this.stop = stop;
    }

    public Optional<String> reason() {
        return Optional.ofNullable(reason.get());
    }

    public void fail(String what, Throwable cause) {
        if (reason.compareAndSet(null, what + ": " + cause)) {
            LOG.log(
                    Level.ERROR,
                    "Concord stops this node, which serves no more requests: " + what
                            + ". The node needs a restart; if it cannot start, its log says what to do. If this happens again, report it with the log.",
                    cause);
            new Thread(stop, "concord-fail-stop").start();
        }
    }
}
