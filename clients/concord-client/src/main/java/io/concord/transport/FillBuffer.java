package io.concord.transport;

import io.concord.transport.runtime.TransportEnvironment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Collects the fills for which no caller waits, so that many share one sync of the disks. The first fill after a pause is sent at once.
 * A later write can overtake a fill. The cluster then refuses the fill because of its stamp. Thread-safe.
 */
final class FillBuffer {
    static final int FILLS_MAX = 32;
    static final long DELAY_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(25);

    private final TransportEnvironment environment;
    private final Consumer<PendingOperation[]> dispatcher;

    /** Lets the other operations pass without the lock. */
    private volatile boolean isEmpty = true;

    // Guarded by this.
    private final List<PendingOperation> fills = new ArrayList<>();
    private Runnable cancelTimer = () -> {};
    private long sentNanos;
    private boolean closed;

    FillBuffer(TransportEnvironment environment, Consumer<PendingOperation[]> dispatcher) {
        this.environment = environment;
        this.dispatcher = dispatcher;
        this.sentNanos = environment.now() - DELAY_NANOS_MAX;
    }

    /** Buffers only background fills. The buffer is flushed before each write, and before a read of a buffered key. */
    void submit(PendingOperation pending) {
        if (pending.handling().inBackground()) {
            send(withFill(pending));
        } else {
            send(isEmpty ? List.of(pending) : withOther(pending));
        }
    }

    void flush() {
        send(take());
    }

    void close() {
        synchronized (this) {
            closed = true;
        }
        flush();
    }

    private synchronized List<PendingOperation> withFill(PendingOperation fill) {
        fills.add(fill);
        isEmpty = false;
        long leftNanos = sentNanos + DELAY_NANOS_MAX - environment.now();
        if (closed || fills.size() >= FILLS_MAX || leftNanos <= 0) {
            return take();
        }
        if (fills.size() == 1) {
            cancelTimer = environment
                    .timer()
                    .after(leftNanos, () -> environment.worker().execute(this::flush));
        }
        return List.of();
    }

    private synchronized List<PendingOperation> withOther(PendingOperation other) {
        if (fills.isEmpty() || !(other.isWrite() || readsFill(other))) {
            return List.of(other);
        }
        fills.add(other);
        return take();
    }

    private boolean readsFill(PendingOperation read) {
        var entry = read.target().entry();
        return entry == null
                || fills.stream().anyMatch(fill -> entry.equals(fill.target().entry()));
    }

    private synchronized List<PendingOperation> take() {
        var all = List.copyOf(fills);
        if (!all.isEmpty()) {
            fills.clear();
            isEmpty = true;
            cancelTimer.run();
            sentNanos = environment.now();
        }
        return all;
    }

    private void send(List<PendingOperation> operations) {
        if (!operations.isEmpty()) {
            dispatcher.accept(operations.toArray(PendingOperation[]::new));
        }
    }
}
