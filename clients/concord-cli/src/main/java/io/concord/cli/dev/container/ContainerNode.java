package io.concord.cli.dev.container;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.dev.keys.PrivateFiles;
import io.concord.cli.dev.keys.RandomSecret;
import io.concord.embedded.ContainerStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The process of the image's command {@code dev}. It runs until SIGTERM or Ctrl-C. */
public final class ContainerNode {
    /** The scripts {@code concord} and {@code healthcheck} of the image look for this file. It is outside of every volume. */
    private static final Path PROFILES = Path.of("/tmp/concord-dev.properties");

    private static final String USAGE = """
            Usage: podman run -p 127.0.0.1:9080:9080 concord dev
            Starts one node for development, with the console. In the image, 'dev' takes no arguments.
            The node prints a token, or takes the one in CONCORD_TOKEN or CONCORD_TOKEN_FILE.
            """;

    private ContainerNode() {}

    public static void main(String[] arguments) throws InterruptedException {
        if (arguments.length > 0) {
            var wantsHelp = arguments[0].equals("--help") || arguments[0].equals("-h");
            (wantsHelp ? System.out : System.err).print(USAGE);
            System.exit(wantsHelp ? ExitCodes.OK : ExitCodes.USAGE);
        }
        try {
            start(new ContainerSettings(System.getenv()));
        } catch (CommandFailure | IllegalArgumentException | IllegalStateException | IOException e) {
            System.err.println("concord dev: " + (e instanceof IOException ? e : e.getMessage()));
            System.exit(e instanceof CommandFailure failure ? failure.exitCode() : ExitCodes.FAILED);
        }
        // The threads of the server are daemons.
        Thread.currentThread().join();
    }

    private static void start(ContainerSettings settings) throws IOException {
        var given = settings.givenToken();
        var endpoint = "http://127.0.0.1:" + settings.port();
        var directory = settings.directory();
        requireWritable(PROFILES.resolveSibling(""));
        requireWritable(directory);
        settings.ignored().forEach(name -> System.err.println("concord dev: " + name + " has no effect on this node"));

        var token = given.orElseGet(() -> keptToken(directory.resolve("token")));
        Files.writeString(PROFILES, "default.endpoints=" + endpoint + "\ndefault.token=" + token + "\n");
        var ofServer = Map.of(
                "concord.http.port", Integer.toString(settings.port()),
                "concord.audit.file", directory.resolve("audit/audit.jsonl").toString());
        var store = new ContainerStore(directory, ofServer, token);
        Runtime.getRuntime().addShutdownHook(new Thread(store::close, "stop-container-node"));

        // A given token may be a secret of a CI job, whose log many people read.
        printReady(endpoint, given.isPresent() ? "the one that you have given" : token);
    }

    private static void requireWritable(Path directory) {
        if (!directory.toFile().mkdirs() && !Files.isWritable(directory)) {
            throw CommandFailure.local(
                    "the container's user cannot write to " + directory + ". Mount a writable volume,"
                            + " and run as a user of group 0. Existing data needs the user that created it");
        }
    }

    /** Returns the random token of the first start, so that applications keep working after a restart. */
    private static String keptToken(Path file) {
        if (!Files.exists(file)) {
            PrivateFiles.write(file, RandomSecret.make() + "\n");
        }
        return ContainerSettings.tokenIn(file);
    }

    private static void printReady(String endpoint, String token) {
        System.out.printf("""
                Concord is ready. This node is for development only: it has no TLS and no second copy of the data.

                  Endpoint:     %1$s
                  Console:      %1$s/console/
                  Admin token:  %2$s

                If you have published another port, use that one.
                The command line in the container needs no settings: podman exec CONTAINER concord status
                """, endpoint, token);
    }
}
