package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Terminal;
import io.concord.client.Concord;
import io.concord.client.ConcordException;
import io.concord.client.RefusedException;
import io.concord.client.internal.ConcordClient;
import io.concord.core.operation.DataOperation.OpenCache;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.client.EndpointAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The Java client, with the options and the failures of the command line. */
public final class JavaClient implements AutoCloseable {
    /** The longest timeout that the client accepts. */
    private static final Duration TIMEOUT_MAX = Duration.ofMinutes(1);

    private static final Duration CONNECT_TIMEOUT_MAX = Duration.ofSeconds(5);
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;
    private static final int NOT_FOUND = 404;

    /** A logger keeps its settings only while it is referenced. */
    private final List<Logger> logs = List.of(
            Logger.getLogger("io.concord.client"),
            Logger.getLogger("io.concord.transport"),
            Logger.getLogger("io.concord.settings"));

    private final Warnings warnings = new Warnings();
    private final Concord concord;

    /**
     * Connects to the cluster of these options. The client reads the token again when the cluster rejects it. Its log is shown only
     * with {@code CONCORD_DEBUG=1}, because the commands print their own messages.
     *
     * @throws CommandFailure if an option is invalid, or a file cannot be read
     */
    public JavaClient(AccessOptions options, Terminal terminal) {
        logs.forEach(log -> log.setUseParentHandlers(terminal.isDebugging()));
        concord = connect(options);
        logs.get(0).addHandler(warnings);
    }

    public Concord concord() {
        return concord;
    }

    /**
     * Changes the settings that applications have given to a cache.
     *
     * @throws CommandFailure if the cluster refuses that, or does not answer
     */
    public void configure(OpenCache settings) {
        try {
            ((ConcordClient) concord).configure(settings).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof ConcordException known ? failure(known) : e;
        }
    }

    /** Returns the last warning in the client's log. After the loss of a lock, it has the reason. */
    public Optional<String> lastWarning() {
        return Optional.ofNullable(warnings.last);
    }

    @Override
    public void close() {
        concord.close();
        logs.get(0).removeHandler(warnings);
    }

    private static Concord connect(AccessOptions options) {
        var access = options.access();
        var share = access.timeout().dividedBy(access.endpoints().size());
        var builder = Concord.builder()
                .endpoints(access.endpoints().stream().map(JavaClient::withPort).collect(Collectors.joining(",")))
                .timeout(limited(access.timeout(), TIMEOUT_MAX))
                .setting(
                        "concord.client.connect-timeout-millis",
                        String.valueOf(limited(share, CONNECT_TIMEOUT_MAX).toMillis()))
                .setting("concord.client.standing-connection", "false");
        access.token()
                .ifPresent(first -> builder.token(() -> options.access().token().orElse(first)));
        access.authorities().ifPresent(file -> {
            // Refuses a bad file with the message of the other commands.
            access.tls();
            builder.truststore(file).setting("concord.client.tls.truststore-type", "PEM");
        });
        try {
            return builder.connect();
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the failure of a request that changes nothing lasting: an unknown outcome counts as unavailable. */
    public static CommandFailure failure(ConcordException failure) {
        var message = NoToken.forCommands(String.valueOf(failure.getMessage()));
        if (!(failure instanceof RefusedException refused)) {
            return CommandFailure.unavailable(message);
        }
        int status = ErrorCode.of(refused.code()).map(ErrorCode::status).orElse(0);
        return new CommandFailure(
                status == NOT_FOUND ? ExitCodes.NOT_FOUND : ExitCodes.REFUSED, refused.code(), message);
    }

    /** The client's default ports are those of Concord, and the command line's are those of HTTP. */
    static String withPort(URI endpoint) {
        int standard = endpoint.getScheme().equals("https") ? HTTPS_PORT : HTTP_PORT;
        return endpoint.getScheme() + "://" + endpoint.getHost() + ":"
                + (endpoint.getPort() < 0 ? standard : endpoint.getPort()) + EndpointAddress.path(endpoint);
    }

    private static Duration limited(Duration time, Duration max) {
        return Duration.ofMillis(Math.max(1, Math.min(time.toMillis(), max.toMillis())));
    }

    private static final class Warnings extends Handler {
        private volatile @Nullable String last;

        @Override
        public void publish(LogRecord line) {
            if (line.getLevel().intValue() >= Level.WARNING.intValue()) {
                last = new SimpleFormatter().formatMessage(line);
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
