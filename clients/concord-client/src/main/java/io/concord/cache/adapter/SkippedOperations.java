package io.concord.cache.adapter;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Counts the operations of one cache that were skipped for one kind of reason, and logs the cause at most once a minute. */
public final class SkippedOperations {
    private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private final System.Logger log;
    private final String message;
    private final LongSupplier nanoTime;
    private final AtomicLong nextWarning;
    private final AtomicLong count = new AtomicLong();

    public SkippedOperations(System.Logger log, String message, LongSupplier nanoTime) {
        this.log = log;
        this.message = message;
        this.nanoTime = nanoTime;
        this.nextWarning = new AtomicLong(nanoTime.getAsLong());
    }

    public void record(Throwable cause) {
        count.incrementAndGet();
        var due = nextWarning.get();
        var now = nanoTime.getAsLong();
        if (now - due >= 0 && nextWarning.compareAndSet(due, now + PAUSE_NANOS)) {
            log.log(
                    Level.WARNING,
                    () -> message + ": " + Objects.requireNonNullElseGet(cause.getMessage(), cause::toString));
        }
    }

    public long count() {
        return count.get();
    }
}
