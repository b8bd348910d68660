package io.concord.cache.store;

import java.util.concurrent.Executor;

/**
 * The caller of an operation. Executes the application's code for it, and tells whether the caller is still waiting. By default it
 * always is, because the caller of an asynchronous operation cannot be interrupted.
 */
@FunctionalInterface
public interface Caller extends Executor {
    /** Returns false once the caller was interrupted. The application's code must not run for it any more. */
    default boolean isWaiting() {
        return true;
    }

    /**
     * Returns whether a change may be submitted; true only while the caller {@link #isWaiting}. Must be called before each
     * change: after the first true, an interrupt leaves the outcome unknown.
     */
    default boolean allowsChange() {
        return true;
    }
}
