package io.concord.jdbc;

import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The sessions of a persistence library on the current thread. They can answer a load without SQL, and hold changes that have no SQL yet. */
interface Sessions {
    BooleanSupplier NEVER = () -> false;
    Sessions NONE = new Sessions() {};

    /** Runs before a load. */
    default void begin() {}

    /** Adds what a load may have taken from the sessions. Returns a test of whether its result has gained data since. */
    default BooleanSupplier end(Recording load, @Nullable Object result) {
        return NEVER;
    }

    /** Returns whether the thread's transaction has changed one of these tables in memory. */
    default boolean hasUnflushed(Set<String> tables) {
        return false;
    }

    static <T> Stream<T> bound(Class<T> type) {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(type::isInstance)
                .map(type::cast);
    }
}
