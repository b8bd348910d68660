package io.concord.cache.backend;

import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The caller of an operation. Executes the application's code for it, and tells whether the caller is still waiting. By default it
 * always is, because the caller of an asynchronous operation cannot be interrupted.
 */
@FunctionalInterface
public interface Caller extends Executor {
    /** Returns a caller for threads that never run a step on the thread that submits it. */
    static Caller ofPool(Executor pool) {
        return new Caller() {
            @Override
            public void execute(Runnable step) {
                pool.execute(step);
            }

            @Override
            public Executor asWaiter() {
                return this;
            }
        };
    }

    /** Returns this caller if it only queues a step, so that a connection's reader may pass it an answer; otherwise null. */
    default @Nullable Executor asWaiter() {
        return null;
    }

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
