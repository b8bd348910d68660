package io.concord.cli.locks;

import io.concord.cli.console.AtExit;
import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The request to stop that SIGTERM, SIGINT and SIGHUP make. The JVM stays until the command has ended and the lock is free. */
final class Stop {
    /** Completes with whether the lock was lost. */
    private final CompletableFuture<Boolean> finished = new CompletableFuture<>();

    private volatile boolean isRequested;

    boolean isRequested() {
        return isRequested;
    }

    /** Returns the result of a task that checks {@link #isRequested}. */
    int delayedBy(Supplier<Integer> task) {
        return AtExit.during(
                () -> {
                    try {
                        return task.get();
                    } catch (CommandFailure e) {
                        finished.complete(e.exitCode() == ExitCodes.INDETERMINATE);
                        throw e;
                    } finally {
                        finished.complete(false);
                    }
                },
                this::request);
    }

    private void request() {
        isRequested = true;
        if (finished.join()) {
            // Otherwise the code is that of the signal, and the launcher does not learn of the loss.
            Runtime.getRuntime().halt(ExitCodes.INDETERMINATE);
        }
    }
}
