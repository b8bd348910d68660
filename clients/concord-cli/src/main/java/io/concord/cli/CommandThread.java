package io.concord.cli;

import io.concord.cli.console.CommandFailure;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs a command on a thread with a large stack. Stored flags have up to 1,000 levels and can refer to long chains of shared rules,
 * which the usual stack of 1 MiB cannot hold.
 */
final class CommandThread {
    /** The system allocates only the part that is used. */
    private static final long STACK_BYTES = 256L << 20;

    private CommandThread() {}

    /**
     * Waits for the command and returns its exit code. Passes an interrupt on to it.
     *
     * @throws CommandFailure also if the stack or the heap is exhausted
     */
    static int run(Callable<Integer> command) {
        var task = new FutureTask<>(command);
        var thread = new Thread(null, task, "concord", STACK_BYTES);
        thread.start();
        boolean isInterrupted = false;
        try {
            while (true) {
                try {
                    return task.get();
                } catch (InterruptedException e) {
                    isInterrupted = true;
                    thread.interrupt();
                } catch (ExecutionException e) {
                    throw unchecked(e);
                }
            }
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static RuntimeException unchecked(ExecutionException failure) {
        var cause = failure.getCause();
        if (cause instanceof StackOverflowError) {
            return CommandFailure.local(
                    "the data is nested too deeply for the stack of " + (STACK_BYTES >> 20) + " MiB", cause);
        }
        if (cause instanceof OutOfMemoryError) {
            return CommandFailure.local(
                    "the data is too large for the heap of "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MiB; use less at a time, or raise the limit: export JDK_JAVA_OPTIONS=-Xmx4g",
                    cause);
        }
        if (cause instanceof Error error) {
            throw error;
        }
        return cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
    }
}
