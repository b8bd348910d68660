package io.concord.cli.locks;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.DurationText;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.StandardInput;
import io.concord.cli.console.TerminalCommand;
import io.concord.cli.remote.AccessOptions;
import io.concord.cli.remote.JavaClient;
import io.concord.cli.remote.Pause;
import io.concord.client.Concord;
import io.concord.client.ConcordException;
import io.concord.client.HeldLock;
import io.concord.client.IndeterminateException;
import io.concord.client.Lease;
import io.concord.client.RefusedException;
import io.concord.client.Ttl;
import io.concord.client.UnavailableException;
import io.concord.core.protocol.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** A command that runs another one while it holds a lock. */
@Command(
        footer = {
            "",
            "The lock is held until COMMAND and all processes that it starts have ended.",
            "SIGTERM, SIGINT and SIGHUP send them SIGTERM. If the lock is lost or concord is",
            "killed, they get SIGTERM, and SIGKILL before the lock can expire."
        },
        exitCodeList = {
            "0:COMMAND succeeded; any other code that is not listed here is that of COMMAND",
            "1:error on this machine, or COMMAND cannot be started",
            "4:refused by the cluster, or not obtained in time",
            "5:unavailable, COMMAND has not run",
            "6:the lock was lost, and COMMAND was ended"
        })
abstract class GuardedCommand extends TerminalCommand {
    /** A lease that is lost within this time was too short for the answers. That can happen once while the JVM starts. */
    private static final Duration SHORT_LEASE = Duration.ofSeconds(1);

    private static final int SHORT_LEASES_MAX = 3;

    private final Stop stop = new Stop();

    @Mixin
    private AccessOptions access = new AccessOptions();

    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the lock or election: any text.")
    private String name = "";

    @Parameters(
            index = "1..*",
            arity = "1..*",
            paramLabel = "COMMAND",
            description = "Command to run, with its arguments. Write -- before it.")
    private List<String> command = new ArrayList<>();

    @Option(
            names = "--wait",
            defaultValue = "1d",
            paramLabel = "TIME",
            converter = DurationOrZero.class,
            description = "Maximum time to wait, from 0s to 1d (default: ${DEFAULT-VALUE}).")
    private Duration wait = Duration.ofDays(1);

    @Option(
            names = "--ttl",
            defaultValue = "30s",
            paramLabel = "TIME",
            converter = DurationText.class,
            description =
                    "Time after which another can have the lock if this machine fails (default: ${DEFAULT-VALUE}).")
    private Duration ttl = Duration.ofSeconds(30);

    /** Reads a duration that can be zero. */
    static final class DurationOrZero implements ITypeConverter<Duration> {
        @Override
        public Duration convert(String text) {
            return Durations.parse(text)
                    .filter(duration -> !duration.isNegative())
                    .orElseThrow(() ->
                            new TypeConversionException("'" + text + "' is not a duration; " + Durations.EXAMPLES));
        }
    }

    /** Asks for the lock of this kind. {@code cancel} withdraws the request. */
    abstract CompletableFuture<HeldLock> acquire(Concord client, Ttl lease, String lockName, Duration maxWait);

    @Override
    public void readFrom(StandardInput ofCommand) {
        super.readFrom(ofCommand);
        access.readFrom(ofCommand);
    }

    @Override
    public Integer call() {
        if (name.indexOf('\uFFFD') >= 0) {
            throw usage("the name '" + name + "' contains characters that the locale of this shell cannot represent");
        }
        var starter = Launcher.find(arguments(), command).orElseGet(() -> new Starter.Child(command));
        return stop.delayedBy(() -> {
            try (var client = new JavaClient(access, terminal())) {
                return run(client, starter);
            } catch (ConcordException e) {
                throw JavaClient.failure(e);
            } catch (IllegalArgumentException e) {
                // The client refuses the names and times that the cluster would refuse.
                throw new CommandFailure(ExitCodes.REFUSED, String.valueOf(e.getMessage()));
            }
        });
    }

    private int run(JavaClient client, Starter starter) {
        long beganNanos = System.nanoTime();
        var patience = access.access().timeout();
        int shortLeases = 0;
        while (true) {
            try (var lease = grant(client.concord(), starter, beganNanos, patience)) {
                long grantedNanos = System.nanoTime();
                var lock = lock(client.concord(), lease, starter, left(beganNanos, wait));
                if (lock.isPresent()) {
                    return new Work(lock.get(), ttl, starter, terminal())
                            .run(stop::isRequested)
                            .orElseThrow(() -> lost(client));
                }
                boolean isShort =
                        !lease.isAlive() && !left(grantedNanos, SHORT_LEASE).isZero();
                shortLeases = isShort ? shortLeases + 1 : 0;
            }
            if (shortLeases == SHORT_LEASES_MAX) {
                throw CommandFailure.unavailable("the time to live of " + Durations.text(ttl)
                        + " ends before the cluster has answered; give a longer --ttl");
            }
            if (shortLeases == 0) {
                prepareToAskAgain(starter, beganNanos);
                patience = wait;
            }
        }
    }

    /** Waits for the lock; empty if the place in the queue is lost, or the caller is suspended and cannot use the lock. */
    private Optional<HeldLock> lock(Concord client, Lease lease, Starter starter, Duration left) {
        try {
            return await(acquire(client, Ttl.of(lease), name, left), starter, lease.lost())
                    .filter(lock -> lock.isHeld() && !starter.isSuspended());
        } catch (RefusedException e) {
            if (lease.isAlive()) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private void prepareToAskAgain(Starter starter, long beganNanos) {
        while (starter.isSuspended()) {
            pause(starter);
        }
        if (left(beganNanos, wait).isZero()) {
            throw new CommandFailure(
                    ExitCodes.REFUSED,
                    "'" + name + "' was not free within " + Durations.text(wait) + "; give a longer --wait");
        }
        terminal().warn("the place in the queue of '" + name + "' was lost; asking again");
        pause(starter);
    }

    private static CommandFailure lost(JavaClient client) {
        return CommandFailure.indeterminate("the lock was lost, and the command was ended before it was done"
                + client.lastWarning().map(reason -> " (" + reason + ")").orElse(""));
    }

    /** Returns a new lease. Tries again while the cluster does not answer, until the patience is over. */
    private Lease grant(Concord client, Starter starter, long beganNanos, Duration patience) {
        while (true) {
            try {
                return await(client.leases().grantAsync(ttl), starter, new CompletableFuture<>())
                        .orElseThrow();
            } catch (UnavailableException | IndeterminateException e) {
                if (left(beganNanos, patience).compareTo(Pause.INTERVAL) < 0) {
                    throw e;
                }
                pause(starter);
            }
        }
    }

    /** Returns the result of a request. Withdraws the request and returns empty if {@code futile} completes first. */
    private <T> Optional<T> await(CompletableFuture<T> request, Starter starter, CompletableFuture<Void> futile) {
        try {
            while (!request.isDone() && !futile.isDone()) {
                pause(starter);
            }
            return request.isDone() ? Optional.of(request.join()) : Optional.empty();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        } finally {
            request.cancel(true);
        }
    }

    /** Waits a moment, and fails if the caller does not want the command any more. */
    private void pause(Starter starter) {
        var interrupted = CommandFailure.unavailable("interrupted; the command has not run");
        Pause.until(Work.TICK, interrupted);
        if (stop.isRequested() || starter.isAbandoned()) {
            throw interrupted;
        }
    }

    private static Duration left(long beganNanos, Duration time) {
        var left = time.minusNanos(System.nanoTime() - beganNanos);
        return left.isNegative() ? Duration.ZERO : left;
    }
}
