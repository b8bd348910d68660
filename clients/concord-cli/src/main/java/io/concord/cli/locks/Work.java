package io.concord.cli.locks;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.Terminal;
import io.concord.client.HeldLock;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** One run of a command under a lock. It ends the command's processes before another caller can have the lock. */
final class Work {
    /** Time between two checks of the lock and the processes. */
    static final Duration TICK = Duration.ofMillis(50);

    /** Time between SIGTERM and SIGKILL if another caller may have the lock already. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    /** A process without the mark must be found before its parent ends, so such commands are searched more often. */
    private static final int TICKS_PER_SEARCH_UNMARKED = 4;

    private static final int TICKS_PER_SEARCH = 20;

    private final HeldLock lock;
    private final Starter starter;
    private final Terminal terminal;
    private final ProcessTree tree = new ProcessTree();
    private final long thirdNanos;

    /** SIGKILL comes this much before the lock can expire. */
    private final long marginNanos;

    private long killNanos;
    private long awakeNanos = System.nanoTime();
    private boolean hasLastDeadline;
    private boolean isTerminated;
    private boolean isLost;

    Work(HeldLock lock, Duration ttl, Starter starter, Terminal terminal) {
        this.lock = lock;
        this.starter = starter;
        this.terminal = terminal;
        this.thirdNanos = ttl.dividedBy(3).toNanos();
        this.marginNanos = Math.min(ttl.dividedBy(10).toNanos(), GRACE.toNanos());
        this.killNanos = certainDeadline();
    }

    /**
     * Runs the command, and returns its exit code when all its processes have ended; empty if the lock was lost.
     *
     * @param isStopping returns true when the caller wants the command to end
     * @throws CommandFailure if the command cannot be started
     */
    OptionalInt run(BooleanSupplier isStopping) {
        try (var watchdog = new Watchdog(tree.mark())) {
            var first = start(watchdog);
            supervise(first, watchdog, isStopping);
        }
        return isLost ? OptionalInt.empty() : OptionalInt.of(starter.exitCode());
    }

    private ProcessHandle start(Watchdog watchdog) {
        try {
            var first = starter.start(lock.fence());
            tree.add(first);
            watchdog.arm(killNanos, tree.unmarked());
            starter.proceed(lock.fence(), tree.mark());
            return first;
        } catch (IOException e) {
            tree.kill();
            throw CommandFailure.local("the command cannot be started: " + e.getMessage(), e);
        }
    }

    private void supervise(ProcessHandle first, Watchdog watchdog, BooleanSupplier isStopping) {
        boolean isInterrupted = false;
        int ticksWithoutFirst = 0;
        for (long tick = 1; ; tick++) {
            boolean hasEnded = tree.hasEnded();
            checkLock();
            if (hasEnded) {
                break;
            }
            checkCaller();
            if (isInterrupted || isStopping.getAsBoolean() || hasLastDeadline) {
                end();
            } else if (!Proc.isRunning(first) && ++ticksWithoutFirst == TICKS_PER_SEARCH) {
                terminal.warn(
                        "the command has ended; keeping the lock for the processes that it has started: " + tree.ids());
            }
            if (tick % (tree.unmarked().isEmpty() ? TICKS_PER_SEARCH : TICKS_PER_SEARCH_UNMARKED) == 0) {
                tree.search();
            }
            rearm(watchdog);
            isInterrupted |= isInterruptedDuringTick();
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Moves the deadline with each renewal, until the lock is lost. */
    private void checkLock() {
        if (isLost) {
            return;
        }
        long deadline = certainDeadline();
        long leftNanos = killNanos - System.nanoTime();
        if (leftNanos <= 0 && hasLastDeadline) {
            return;
        }
        if (leftNanos <= 0 || !lock.isHeld() || lock.lost().isDone()) {
            // Missing renewals leave a third of the time to live. With more left, the cluster has taken the lock away.
            lose("the lock may be lost soon, or is lost", leftNanos > thirdNanos ? GRACE.toNanos() : leftNanos);
        } else if (!hasLastDeadline) {
            killNanos = deadline;
        }
    }

    /** The lock of a launcher that is killed or stays suspended ends as if the launcher had renewed it. */
    private void checkCaller() {
        if (!starter.isSuspended()) {
            awakeNanos = System.nanoTime();
        }
        if (starter.isKilled()) {
            killWithin(thirdNanos);
        } else if (!isLost && System.nanoTime() - awakeNanos > 2 * thirdNanos) {
            lose("this process was suspended for two thirds of the time to live", thirdNanos - marginNanos);
        }
    }

    private void lose(String reason, long graceNanos) {
        isLost = true;
        killWithin(graceNanos);
        terminal.warn(reason + "; ending the command");
    }

    private void killWithin(long nanos) {
        long now = System.nanoTime();
        killNanos = now + Math.min(killNanos - now, nanos);
        hasLastDeadline = true;
    }

    /** Sends SIGTERM once. Without a last deadline, the command can take any time to end, and keeps the lock. */
    private void end() {
        if (hasLastDeadline && System.nanoTime() - killNanos >= 0) {
            tree.kill();
        } else if (!isTerminated) {
            isTerminated = true;
            tree.terminate();
        }
    }

    private void rearm(Watchdog watchdog) {
        try {
            if (killNanos - System.nanoTime() > 0) {
                watchdog.arm(killNanos, tree.unmarked());
            }
        } catch (IOException e) {
            // The last watchdog stays, with its earlier deadline. The next tick tries again.
        }
    }

    private long certainDeadline() {
        return System.nanoTime() + lock.remaining().toNanos() - marginNanos;
    }

    private static boolean isInterruptedDuringTick() {
        try {
            TimeUnit.MILLISECONDS.sleep(TICK.toMillis());
            return false;
        } catch (InterruptedException e) {
            return true;
        }
    }
}
