package io.concord.spring.internal;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lets concord-jdbc tell the caches that a transaction wrote nothing before its rollback. Both see its rollback on the same thread. */
public final class Rollbacks {
    private static final ThreadLocal<@Nullable Runnable> ASKING = new ThreadLocal<>();

    private Rollbacks() {}

    /** Call it just before a rollback, and with null after it. */
    public static void ifNothingWritten(@Nullable Runnable action) {
        ASKING.set(action);
    }

    /** Call it when a connection rolls back. The test runs only if a cache needs its answer. */
    public static void report(BooleanSupplier wroteNothing) {
        var action = ASKING.get();
        ASKING.set(null);
        if (action != null && wroteNothing.getAsBoolean()) {
            action.run();
        }
    }
}
