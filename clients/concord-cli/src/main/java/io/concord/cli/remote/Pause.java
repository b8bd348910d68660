package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits between two checks of a cluster, which does not notify anyone when it reaches the expected state. */
public final class Pause {
    /** Time between two checks. */
    public static final Duration INTERVAL = Duration.ofMillis(500);

    private Pause() {}

    /**
     * Waits until the next check. For use while nothing has been changed yet.
     *
     * @throws CommandFailure if it is interrupted
     */
    public static void untilNextCheck() {
        untilNextCheck(CommandFailure.unavailable("interrupted; nothing was changed"));
    }

    /** Waits until the next check. If interrupted, throws the given failure, because something may have been changed. */
    public static void untilNextCheck(CommandFailure interrupted) {
        until(INTERVAL, interrupted);
    }

    /** Waits for the given time. If interrupted, throws the given failure. */
    public static void until(Duration time, CommandFailure interrupted) {
        try {
            TimeUnit.MILLISECONDS.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw interrupted;
        }
    }
}
