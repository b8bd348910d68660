package io.concord.cli.leases;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.remote.Pause;
import io.concord.cli.remote.Renewal;
import io.concord.transport.Request;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.function.BiConsumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code concord lease keep-alive}: renews a lease three times in each time to live, so that one lost answer does not end it. */
@Command(
        name = "keep-alive",
        description = {
            "Renews a lease until Ctrl-C, or until the lease no longer exists.",
            "While no node answers, it keeps trying: nothing expires while there is no leader."
        },
        exitCodeList = {
            ExitCodes.OK_TEXT + ", with --once",
            ExitCodes.UNAVAILABLE_TEXT + ", with --once or before the first time",
            ExitCodes.INDETERMINATE_TEXT + ", with --once or before the first time",
            "7:the lease does not exist or has expired"
        })
final class KeepAliveCommand extends LeaseCommand.OfOne {
    @Option(names = "--once", description = "Renew the lease once and end.")
    private boolean once;

    private final BiConsumer<Duration, CommandFailure> pause;

    KeepAliveCommand() {
        this(Pause::until);
    }

    /** @param pause waits between two renewals, see {@link Pause#until} */
    KeepAliveCommand(BiConsumer<Duration, CommandFailure> pause) {
        this.pause = pause;
    }

    @Override
    public Integer call() {
        var ttl = renew();
        if (!once) {
            new Renewal(terminal(), pause).repeat(ttl, this::renew);
        }
        return ExitCodes.OK;
    }

    /** Renews the lease, and returns its time to live. */
    private Duration renew() {
        var answer = send(Request.post(path() + "/keep-alive"));
        var ttl = answer.json().getString("ttl");
        show(answer, renewed -> lease() + " is renewed for " + ttl);
        try {
            return Duration.parse(ttl);
        } catch (DateTimeParseException e) {
            throw CommandFailure.local("the cluster returned the TTL '" + ttl + "', which is not a duration", e);
        }
    }
}
