package io.concord.transport;

import io.concord.transport.runtime.Pools;
import java.lang.System.Logger.Level;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes states to a listener of the application, in order and on a thread of its own. A slow listener delays no other one. If it
 * is far behind, it misses the oldest states, but never the newest.
 */
final class StateListener implements Consumer<ClusterState>, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(StateListener.class.getName());
    private static final int WAITING_MAX = 64;

    private final Consumer<ClusterState> listener;
    private final ThreadPoolExecutor thread;
    private volatile @Nullable ClusterState last;

    StateListener(Consumer<ClusterState> listener, ThreadFactory threads) {
        this.listener = listener;
        this.thread = Pools.of(1, new ArrayBlockingQueue<>(WAITING_MAX), threads);
        thread.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardOldestPolicy());
    }

    @Override
    public void accept(ClusterState state) {
        thread.execute(() -> call(state));
    }

    /** Drops the states that wait. A call that has begun continues. */
    @Override
    public void close() {
        thread.shutdown();
    }

    // Justification: application code may throw anything.
    @SuppressWarnings("IllegalCatch")
    private void call(ClusterState state) {
        if (thread.isShutdown() || state == last) {
            return;
        }
        last = state;
        try {
            listener.accept(state);
        } catch (RuntimeException | Error e) {
            LOG.log(Level.WARNING, "a listener for the state of the connection failed", e);
        }
    }
}
