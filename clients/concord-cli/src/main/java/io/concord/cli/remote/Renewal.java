package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Terminal;
import java.time.Duration;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Renews something three times in each time to live, so that one lost answer does not end it.
 *
 * @param terminal shows a warning for each failure
 * @param pause waits between two renewals, see {@link Pause#until}
 */
public record Renewal(Terminal terminal, BiConsumer<Duration, CommandFailure> pause) {
    private static final int RENEWALS_PER_TTL = 3;
    private static final Set<Integer> PASSING =
            Set.of(ExitCodes.FAILED, ExitCodes.UNAVAILABLE, ExitCodes.INDETERMINATE);

    public Renewal(Terminal terminal) {
        this(terminal, Pause::until);
    }

    /**
     * Renews until the cluster refuses it. Goes on while no node answers: nothing expires while there is no leader. Also goes on
     * after an error on this machine, because the token file can be empty while it is replaced.
     *
     * @param ttl time to live until the first renewal
     * @param renew sends the request, and returns the new time to live
     */
    public void repeat(Duration ttl, Supplier<Duration> renew) {
        var wait = ttl.dividedBy(RENEWALS_PER_TTL);
        while (true) {
            pause.accept(
                    wait,
                    CommandFailure.unavailable(
                            "interrupted; the lease or registration expires at the end of its time to live"));
            try {
                wait = renew.get().dividedBy(RENEWALS_PER_TTL);
            } catch (CommandFailure e) {
                if (!PASSING.contains(e.exitCode())) {
                    throw e;
                }
                terminal.warn(e.getMessage() + "; trying again");
                wait = wait.compareTo(Pause.INTERVAL) < 0 ? wait : Pause.INTERVAL;
            }
        }
    }
}
