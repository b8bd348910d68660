package io.concord.cli.locks;

import io.concord.client.Concord;
import io.concord.client.HeldLock;
import io.concord.client.Ttl;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code concord lock}. */
@Command(
        name = "lock",
        description = {
            "Runs a command while it holds a lock, and ends the command if the lock is lost.",
            "  concord lock nightly --wait 1m -- ./report.sh",
            "In COMMAND, $CONCORD_FENCE is the fence of the lock, for example for 'concord put --fence'."
        })
public final class LockCommand extends GuardedCommand {
    @ArgGroup
    private Others others = new Others();

    /** Who else can hold the lock. */
    static final class Others {
        @Option(names = "--shared", description = "Share the lock with others that also use --shared.")
        private boolean shared;

        @Option(
                names = "--permits",
                paramLabel = "NUMBER",
                description = "Use a semaphore, which this number of callers can hold at the same time.")
        private @Nullable Integer permits;
    }

    @Override
    CompletableFuture<HeldLock> acquire(Concord client, Ttl lease, String lockName, Duration maxWait) {
        if (others.permits != null) {
            return client.semaphores().with(lease).acquireAsync(lockName, others.permits, maxWait);
        }
        var locks = client.locks().with(lease);
        return (others.shared ? locks.shared() : locks).acquireAsync(lockName, maxWait);
    }
}
