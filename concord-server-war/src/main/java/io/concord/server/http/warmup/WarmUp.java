package io.concord.server.http.warmup;

import io.concord.server.http.callers.WarmUpToken;
import io.concord.server.service.Deadline;
import io.concord.server.service.NamedThreads;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Loads the code for requests in the background. It delays readiness until it ends or fails, and at most for a given time. */
public final class WarmUp implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(WarmUp.class.getName());
    private static final long POLL_MILLIS = 50;

    private final Duration delayMax;
    private volatile boolean running;

    // Guarded by this.
    private @Nullable Deadline deadline;

    public WarmUp(Duration delayMax) {
        this.delayMax = delayMax;
    }

    /**
     * Begins the warm-up on a thread of its own.
     *
     * @param port empty if the node has no port that it can use itself
     * @param canRead returns whether the node has caught up with a leader
     */
    public void start(Optional<OwnPort> port, WarmUpToken token, BooleanSupplier canRead) {
        running = true;
        new NamedThreads("concord-warm-up")
                .newThread(() -> run(port, token, canRead))
                .start();
    }

    /** The time limit counts from the first call, so a caller asks only if the node is otherwise ready. */
    public synchronized boolean delaysReadiness() {
        if (deadline == null) {
            deadline = Deadline.in(delayMax);
        }
        return running && !deadline.hasPassed();
    }

    @Override
    public void close() {
        running = false;
    }

    private void run(Optional<OwnPort> port, WarmUpToken token, BooleanSupplier canRead) {
        try {
            var scratch = new ScratchStore();
            scratch.writeAndRead();
            scratch.createAndVerifyToken();
            if (port.isPresent()) {
                send(port.get(), token, canRead);
            }
        } catch (IOException | RuntimeException e) {
            LOG.log(Level.INFO, "the warm-up has ended early, so the first requests may be slow: {0}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            token.revoke();
            running = false;
        }
    }

    private void send(OwnPort port, WarmUpToken token, BooleanSupplier canRead)
            throws IOException, InterruptedException {
        while (running) {
            try {
                if (canRead.getAsBoolean()) {
                    new OwnRequests(port, token.issue()).send();
                    LOG.log(Level.INFO, "the code for requests is loaded");
                    return;
                }
            } catch (ConnectException e) {
                // Open Liberty opens its ports only after the application has started.
                if (isOverdue()) {
                    throw e;
                }
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private synchronized boolean isOverdue() {
        return deadline != null && deadline.hasPassed();
    }
}
