package io.concord.cli.flags;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.remote.RemoteAnswer;
import io.concord.transport.Request;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The option for the prefix of the flags, for {@code @Mixin}. */
final class PrefixOption {
    /** The prefix from which the provider for OpenFeature reads flags by default. */
    static final String DEFAULT = "flags/";

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            defaultValue = DEFAULT,
            description = "Prefix from which the application's provider reads flags (default: ${DEFAULT-VALUE}).")
    private String prefix = DEFAULT;

    /** Returns the flags below the prefix. Connects only when they are read. */
    StoredFlags of(Function<Request, RemoteAnswer> cluster) {
        if (prefix.isEmpty()) {
            throw CommandFailure.usage("--prefix is empty; give one such as " + DEFAULT);
        }
        return new StoredFlags(cluster, prefix);
    }
}
