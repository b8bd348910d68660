package io.concord.spring;

import io.concord.jcache.api.UnsupportedKeyException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Counts the operations of one cache that were skipped because of their key, and logs the reason at most once a minute. */
final class UnsupportedKeys {
    private static final System.Logger LOG = System.getLogger(UnsupportedKeys.class.getName());
    private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private final String cache;
    private final LongSupplier nanoTime;
    private final AtomicLong nextWarning;
    private final AtomicLong count = new AtomicLong();

    UnsupportedKeys(String cache, LongSupplier nanoTime) {
        this.cache = cache;
        this.nanoTime = nanoTime;
        this.nextWarning = new AtomicLong(nanoTime.getAsLong());
    }

    /** Returns whether an operation failed because of its key, and records it if so. */
    boolean recorded(Throwable failure) {
        if (!(Stages.cause(failure) instanceof UnsupportedKeyException refusal)) {
            return false;
        }
        count.incrementAndGet();
        var due = nextWarning.get();
        var now = nanoTime.getAsLong();
        if (now - due >= 0 && nextWarning.compareAndSet(due, now + PAUSE_NANOS)) {
            LOG.log(Level.WARNING, () -> "cache '" + cache + "': a call is not cached: " + refusal.getMessage());
        }
        return true;
    }

    long count() {
        return count.get();
    }
}
