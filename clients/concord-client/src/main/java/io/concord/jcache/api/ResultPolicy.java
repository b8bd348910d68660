package io.concord.jcache.api;

import java.lang.reflect.Type;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** The decisions that {@link CachedResults} leaves to its adapter. Any thread may call the methods; they must not block. */
public interface ResultPolicy {
    /** Returns the result of {@link ConcordCache#resultMode}; empty if the client's settings alone decide. */
    default Optional<ResultMode> mode() {
        return Optional.empty();
    }

    /** Returns the first element of each stored key; empty for none. */
    default String keyPrefix() {
        return "";
    }

    default Set<String> tags(Object key, Object value) {
        return Set.of();
    }

    /** Returns whether reads miss without asking the cluster. Loaded values are not stored then. */
    default boolean isOffline() {
        return false;
    }

    /** Returns whether a read that failed in this way counts as a miss. */
    default boolean isMiss(Throwable failure) {
        return false;
    }

    /**
     * Returns the generic type of the result that the current thread reads or loads. A stored value is a miss, and is replaced, if it
     * does not fit this type or if its classes have changed. Null turns both checks off.
     */
    default @Nullable Type resultType() {
        return Object.class;
    }

    /**
     * Returns whether the current thread computes a value for any cache. Its reads then skip a bounded near cache, because a value
     * that is built from an old copy would outlive the bound.
     */
    default boolean isLoading() {
        return false;
    }

    /** Receives the reason why a loaded value was not stored. */
    void notStored(Throwable failure);

    /** Returns the transaction of the current thread, or null if it has none. */
    default @Nullable CacheTransaction transaction() {
        return null;
    }

    /**
     * Returns the {@link System#nanoTime} of the oldest data that the current load can have read: the start of its transaction or of
     * its session with the database. Empty if it has neither. A value is not stored if its key has changed since.
     */
    default OptionalLong oldestData() {
        return OptionalLong.empty();
    }

    /** Returns whether the current thread's transaction is marked for rollback. If so, the cache does not store loaded values. */
    default boolean isRollbackOnly() {
        return false;
    }

    /** Receives a write that is repeated at the end of a call or transaction. Returns the stage that the transaction waits for. */
    default CompletionStage<?> atTransactionEnd(CompletionStage<?> write) {
        return write;
    }
}
