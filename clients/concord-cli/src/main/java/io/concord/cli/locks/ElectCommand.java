package io.concord.cli.locks;

import io.concord.client.Concord;
import io.concord.client.HeldLock;
import io.concord.client.Ttl;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code concord elect}. */
@Command(
        name = "elect",
        description = {
            "Takes part in an election, and runs a command while it is the leader.",
            "  concord elect scheduler --value \"$HOSTNAME\" -- ./scheduler",
            "The command is ended if the leadership is lost."
        })
public final class ElectCommand extends GuardedCommand {
    @Option(
            names = "--value",
            paramLabel = "TEXT",
            description = "Value that others can read while this command leads, such as its address (default: empty).")
    private String value = "";

    @Override
    CompletableFuture<HeldLock> acquire(Concord client, Ttl lease, String lockName, Duration maxWait) {
        return client.elections().with(lease).acquireAsync(lockName, value, maxWait);
    }
}
