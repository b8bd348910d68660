package io.concord.jdbc;

import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The sessions of a persistence library on the current thread. They can answer a load without SQL, and hold changes that have no SQL yet. */
interface Sessions {
    Sessions NONE = new Sessions() {};

    /** Runs before a load. The returned step runs at its end, and adds the data that the load may have taken from the sessions. */
    default Consumer<Recording> begin() {
        return load -> {};
    }

    /**
     * Returns the data behind a part of a result: null if it is not loaded, and the part itself if it is no wrapper of the library.
     *
     * @param tests takes a test of whether the part has gained data since this call
     */
    default @Nullable Object contentOf(Object part, Consumer<BooleanSupplier> tests) {
        return part;
    }

    /** Returns whether the thread's transaction has changed one of these tables in memory. */
    default boolean hasUnflushed(Set<String> tables) {
        return false;
    }

    /** Like {@link #hasUnflushed}, for all tables, followed or not. Returns true in doubt. */
    default boolean hasAnyUnflushed() {
        return false;
    }

    static <T> Stream<T> bound(Class<T> type) {
        return TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(type::isInstance)
                .map(type::cast);
    }
}
