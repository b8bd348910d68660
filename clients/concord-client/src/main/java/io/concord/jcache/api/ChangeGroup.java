package io.concord.jcache.api;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one call or of one transaction's end, for adapters of frameworks. Once the group is settled, none of its entries
 * has a value that was built from the old value of another. The caches may belong to several managers. Thread-safe.
 */
public final class ChangeGroup {
    private static final ThreadLocal<@Nullable ChangeGroup> CURRENT = new ThreadLocal<>();

    private volatile @Nullable Changes changes;

    /** Decides how the caller waits for a write to the cache with this policy. */
    public interface Waiting {
        /** Returns the stage that the caller waits for; a completed one if it does not wait. */
        CompletionStage<?> of(ResultPolicy policy, CompletionStage<?> write);
    }

    /** The client's record of the changes. Not for adapters. */
    public interface Changes {
        CompletionStage<?> settle(Waiting waiting);

        /** Returns the record of the group that collects on this thread, or null if no group does. */
        static @Nullable Changes current(Supplier<Changes> empty) {
            var group = CURRENT.get();
            return group == null ? null : group.changes(empty);
        }
    }

    private synchronized Changes changes(Supplier<Changes> empty) {
        if (changes == null) {
            changes = empty.get();
        }
        return changes;
    }

    /** Runs a step, and adds the changes that it starts on this thread: those of {@link CachedResults}, and evictions of tags. */
    public <T> T collect(Supplier<T> step) {
        var before = CURRENT.get();
        CURRENT.set(this);
        try {
            return step.get();
        } finally {
            CURRENT.set(before);
        }
    }

    /**
     * Repeats the evictions as often as necessary. Sends nothing for a single change, or if there is no new change since the last
     * call. Does not report the failure of a collected change again.
     */
    public CompletionStage<?> settle(Waiting waiting) {
        var collected = changes;
        return collected == null ? CompletableFuture.completedFuture(true) : collected.settle(waiting);
    }
}
