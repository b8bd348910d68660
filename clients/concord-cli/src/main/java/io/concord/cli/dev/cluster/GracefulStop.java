package io.concord.cli.dev.cluster;

import io.concord.core.protocol.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Stops processes: sends SIGTERM to all at once, waits, and sends SIGKILL to those that still run.
 *
 * @param timeout maximum wait for all processes together
 * @param notices receives a message about each process that had to be killed
 */
record GracefulStop(Duration timeout, Consumer<String> notices) {
    /** Default wait. Liberty takes up to 30 seconds to finish requests in flight. */
    static final Duration TIMEOUT = Duration.ofSeconds(40);

    private static final long KILL_SECONDS_MAX = 10;
    private static final long STEP_MILLIS = 200;

    /** Stops the processes and returns when all have ended. */
    void stop(Map<String, ProcessHandle> processes) {
        processes.values().forEach(ProcessHandle::destroy);
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        processes.forEach((name, process) -> {
            if (!awaitExit(process, deadlineNanos)) {
                notices.accept(name + " (pid " + process.pid() + ") did not stop within " + Durations.text(timeout)
                        + " of SIGTERM and is killed");
                kill(process);
            }
        });
    }

    /**
     * Waits in steps, because {@link ProcessHandle#onExit} never completes for a process that became a zombie. Does not wait if
     * this thread is interrupted: the remaining processes are then killed at once, so that none is left running.
     */
    private static boolean awaitExit(ProcessHandle process, long deadlineNanos) {
        try {
            while (ProcessRecord.isRunning(process) && System.nanoTime() < deadlineNanos) {
                process.onExit()
                        .completeOnTimeout(process, STEP_MILLIS, TimeUnit.MILLISECONDS)
                        .get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException("cannot wait for process " + process.pid(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return !ProcessRecord.isRunning(process);
    }

    /** Sends SIGKILL and waits until the process has ended. Not interruptible, because this takes little time. */
    static void kill(ProcessHandle process) {
        process.destroyForcibly();
        process.onExit()
                .completeOnTimeout(process, KILL_SECONDS_MAX, TimeUnit.SECONDS)
                .join();
    }
}
