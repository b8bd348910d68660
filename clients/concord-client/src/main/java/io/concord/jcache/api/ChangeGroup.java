package io.concord.jcache.api;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one call. They act at once, and {@link #settle} sends them again together. Thread-safe.
 *
 * @deprecated Use {@link CacheTransaction#write} and {@link CacheTransaction#settle}, which send the changes only once.
 */
@Deprecated
public final class ChangeGroup {
    private static final ThreadLocal<@Nullable CacheTransaction> COLLECTING = new ThreadLocal<>();

    private final CacheTransaction changes = new CacheTransaction();

    /** Not used any more: {@link ResultPolicy#atTransactionEnd} decides how the caller waits. */
    public interface Waiting {
        CompletionStage<?> of(ResultPolicy policy, CompletionStage<?> write);
    }

    /** Not used any more. */
    public interface Changes {
        CompletionStage<?> settle(Waiting waiting);

        static @Nullable Changes current(Supplier<Changes> empty) {
            return null;
        }
    }

    /** Runs a step, and adds the changes of {@link CachedResults} that it starts on this thread. */
    public <T> T collect(Supplier<T> step) {
        var before = COLLECTING.get();
        COLLECTING.set(changes);
        try {
            return step.get();
        } finally {
            COLLECTING.set(before);
        }
    }

    /** Returns the changes of the group that collects on this thread, or null. Not for adapters. */
    public static @Nullable CacheTransaction collecting() {
        return COLLECTING.get();
    }

    /** Sends nothing for a single change, or if there is no new change since the last call. */
    public CompletionStage<?> settle(Waiting waiting) {
        return changes.settle();
    }
}
