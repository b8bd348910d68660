package io.concord.jcache.result;

import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** The cluster and the clock, as {@link ResultState} sees them. No method blocks. */
public interface ResultStore {
    /** Returns the stamp for a load that begins now; 0 if the cluster has no stamps. */
    long stamp();

    /** Returns whether the caller of a load may continue before its value is stored. */
    boolean fillsInBackground();

    /** Returns whether all instances get the value of a put. Otherwise they load the entry, as after an eviction. */
    default boolean sharesPuts() {
        return true;
    }

    long nanoTime();

    /** Runs a short task after a delay. Returns its cancellation. */
    Runnable after(long nanos, Runnable task);

    /** Counts a call that began at this {@link System#nanoTime}. */
    void count(boolean hit, long sinceNanos);

    /** Clears the cache for the application. Completes with whether there were entries. */
    CompletionStage<Boolean> clear();

    /** Removes entries without the cache's writer and statistics. */
    CompletionStage<?> discard(Scope scope);

    /** One entry, as one call uses it. */
    interface Slot {
        /** Returns the key as the application knows it. */
        Object key();

        Scope scope();

        /** Returns the executor of the application's code. */
        Executor caller();

        /** Returns false once the caller was interrupted. */
        boolean isAwaited();

        CompletionStage<Look> read();

        /** Reads the entry, and claims its load if it is missing. */
        CompletionStage<Look> claim(long loader, int millis);

        void release(long loader);

        /** Stores a loaded value. It replaces an existing one only with {@code replacing}. */
        CompletionStage<Filled> fill(Object value, Set<String> tags, long stamp, boolean replacing);

        CompletionStage<Confirmation> put(Object value, Set<String> tags);

        CompletionStage<Boolean> remove();
    }

    /** Who may load a missing value. */
    enum Turn {
        MINE,
        ANOTHERS,
        UNDECIDED,
        /** The cluster did not answer. */
        OFFLINE
    }

    /** The result of a read. The value is null for a miss. */
    record Look(@Nullable Object value, Turn turn) {}

    /** The result of a fill, with the value that the cache has instead, if any */
    record Filled(boolean stored, @Nullable Object existing) {
        static final Filled NOTHING = new Filled(false, null);
    }

    /** Repeats a put if its entry is unchanged, which invalidates the loads under way. */
    interface Confirmation {
        /** Completes with whether the entry was unchanged. */
        CompletionStage<Boolean> confirm();
    }
}
