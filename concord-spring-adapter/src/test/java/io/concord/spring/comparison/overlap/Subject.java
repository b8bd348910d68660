package io.concord.spring.comparison.overlap;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** One cached method of the instances of a {@link Fleet}, and the update that evicts its result. Its text describes both. */
public interface Subject {
    /** Returns whether the callers of an instance share a load, as with {@code sync = true}. */
    boolean isSync();

    /** Returns a key that never changes. */
    Object key(int id);

    /** @param load gets the key that the adapter gives to the application, and returns the result */
    @Nullable Object read(int instance, Object key, UnaryOperator<Object> load);

    /**
     * Evicts a key in a transaction of the writer, on this thread.
     *
     * @param commit stands for the commit of the database
     */
    void update(int id, Runnable commit);
}
