package io.concord.spring;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Counts the operations of one cache that were skipped for one kind of reason, and logs the cause at most once a minute. */
final class SkippedOperations {
    private static final System.Logger LOG = System.getLogger(SkippedOperations.class.getName());
    private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private final String message;
    private final LongSupplier nanoTime;
    private final AtomicLong nextWarning;
    private final AtomicLong count = new AtomicLong();

    SkippedOperations(String message, LongSupplier nanoTime) {
        this.message = message;
        this.nanoTime = nanoTime;
        this.nextWarning = new AtomicLong(nanoTime.getAsLong());
    }

    void record(Throwable cause) {
        count.incrementAndGet();
        var due = nextWarning.get();
        var now = nanoTime.getAsLong();
        if (now - due >= 0 && nextWarning.compareAndSet(due, now + PAUSE_NANOS)) {
            LOG.log(Level.WARNING, () -> message + ": " + cause.getMessage());
        }
    }

    long count() {
        return count.get();
    }
}
