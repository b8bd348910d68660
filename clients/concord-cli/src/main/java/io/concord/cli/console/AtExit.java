package io.concord.cli.console;

import java.util.function.Supplier;

/** Tasks that a command finishes before the JVM ends, for example after Ctrl-C. */
public final class AtExit {
    private AtExit() {}

    /** Returns the result of the work. If the JVM shuts down before that, runs the task. */
    public static <T> T during(Supplier<T> work, Runnable task) {
        var hook = new Thread(task, "at-exit");
        Runtime.getRuntime().addShutdownHook(hook);
        try {
            return work.get();
        } finally {
            remove(hook);
        }
    }

    /** Removes a shutdown hook, unless the JVM is already shutting down. */
    public static void remove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The JVM is ending, and the task runs already.
        }
    }
}
