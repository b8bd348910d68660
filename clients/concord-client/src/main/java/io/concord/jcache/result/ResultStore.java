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

    /** Returns whether reads answer from memory during an outage, and loaded values are kept. */
    default boolean servesStale() {
        return false;
    }

    /** Drops this instance's own values at once. It precedes each change, which may not reach the cluster. */
    default void forget(Scope scope) {}

    long nanoTime();

    /** Runs a short task after a delay. Returns its cancellation. */
    Runnable after(long nanos, Runnable task);

    /** Counts a call that began at this {@link System#nanoTime}. */
    void count(boolean hit, long sinceNanos);

    /** Notes for operators why a loaded value was not stored. */
    default void notStored(Throwable failure) {}

    default void notRead(Throwable failure) {}

    /** Clears the cache for the application. Completes with whether there were entries. */
    CompletionStage<Boolean> clear();

    /** Removes entries without the cache's writer and statistics. */
    CompletionStage<?> discard(Scope scope);

    /** One entry, as one call uses it. */
    interface Slot {
        /** Returns the key as the application knows it. */
        Object key();

        Scope scope();

        /** Is equal only for slots of equal keys, which can share a load. */
        default Object identity() {
            return scope();
        }

        /** Returns whether a read would find a local value. */
        default boolean isInMemory() {
            return false;
        }

        /** Returns whether a local cache has applied an invalidation of this key after the stamp. Tags do not count. */
        default boolean isInvalidatedSince(long stamp) {
            return false;
        }

        /** Returns whether the loader must run before the call returns, because the caller's thread does not wait. */
        default boolean loadsAtOnce() {
            return false;
        }

        /** Returns a value that may be old, and counts that. Only if the store {@link #servesStale}. */
        default @Nullable Object stale() {
            return null;
        }

        /** Returns the executor of the application's code. */
        Executor caller();

        /** Returns false once the caller was interrupted. */
        boolean isAwaited();

        CompletionStage<ReadResult> read();

        /** Reads the entry, and claims its load if it is missing. */
        CompletionStage<ReadResult> claim(long loader, int millis);

        /** Like {@link #claim}, while another instance loads. The cluster has counted this call's miss already. */
        default CompletionStage<ReadResult> claimAgain(long loader, int millis) {
            return claim(loader, millis);
        }

        void release(long loader);

        /** Stores a loaded value. It replaces an existing one only with {@code replacing}. */
        CompletionStage<FillResult> fill(Object value, Set<String> tags, long stamp, boolean replacing);

        CompletionStage<Confirmation> put(Object value, Set<String> tags);

        CompletionStage<Boolean> remove();
    }

    /** Who may load a missing value. */
    enum LoadOwner {
        THIS_CALLER,
        /** Each instance loads for itself. */
        EACH_INSTANCE,
        OTHER_CALLER,
        UNDECIDED,
        /** The cluster did not answer. */
        OFFLINE
    }

    /** The result of a read. The value is null for a miss. */
    record ReadResult(@Nullable Object value, LoadOwner loadOwner) {}

    /** The result of a fill, with the value that the cache has instead, if any */
    record FillResult(boolean stored, @Nullable Object existing) {
        static final FillResult NOTHING = new FillResult(false, null);
    }

    /** Repeats a put if its entry is unchanged, which invalidates the loads under way. */
    interface Confirmation {
        /** Completes with whether the entry was unchanged. */
        CompletionStage<Boolean> confirm();
    }
}
