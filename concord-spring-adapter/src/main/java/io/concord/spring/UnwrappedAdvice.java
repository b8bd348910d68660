package io.concord.spring;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.cache.interceptor.AbstractCacheInvoker;

/** Warns once if Spring's cache advice reads a cache without a {@link MethodCall}. */
final class UnwrappedAdvice {
    private static final System.Logger LOG = System.getLogger(UnwrappedAdvice.class.getName());

    /** Enough for several decorators between the advice and the cache. */
    private static final int FRAMES_MAX = 16;

    /** A walk of the stack takes microseconds, so later reads are only sampled. */
    private static final int SAMPLE = 256;

    private final AtomicBoolean warned = new AtomicBoolean();
    private final AtomicLong reads = new AtomicLong();

    /** Checks a read that has no current call. */
    void check(String cache) {
        long count = reads.getAndIncrement();
        if (!warned.get() && (count < SAMPLE || count % SAMPLE == 0) && isCalledByAdvice() && !warned.getAndSet(true)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    () -> "cache '" + cache
                            + "': Concord cannot wrap Spring's cache advice, so the promise about old values is"
                            + " weaker: a slow load can undo an eviction, and an asynchronous method can lose the context of its"
                            + " thread. Use proxies instead of AspectJ, and the starter or a ConcordCachePostProcessor bean");
        }
    }

    private static boolean isCalledByAdvice() {
        return StackWalker.getInstance()
                .walk(frames -> frames.limit(FRAMES_MAX)
                        .map(StackWalker.StackFrame::getClassName)
                        .takeWhile(name -> !name.equals(MethodCall.class.getName()))
                        .anyMatch(name -> name.startsWith(AbstractCacheInvoker.class.getPackageName())));
    }
}
