package io.concord.it;

import io.concord.cli.Concord;
import io.concord.cli.console.Terminal;
import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Runs commands as an operator does. Their environment has access to the tests' cluster only. */
public record Shell(Map<String, String> environment) {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** Returns a shell with these addresses and a token of the cluster. */
    public static Shell of(LocalCluster cluster, TokenGroup group, List<URI> endpoints) {
        return of(Host.of(cluster), group, endpoints);
    }

    /** Returns a shell with all addresses and a token of the host. */
    public static Shell of(Host host, TokenGroup group) {
        return of(host, group, host.endpoints());
    }

    private static Shell of(Host host, TokenGroup group, List<URI> endpoints) {
        return new Shell(Map.of(
                "CONCORD_ENDPOINTS",
                endpoints.stream().map(URI::toString).collect(Collectors.joining(",")),
                "CONCORD_TOKEN",
                host.token("operator", group, Duration.ofHours(1))));
    }

    /** The exit code and the output of a command. */
    public record Ended(int exitCode, String out, String err) {}

    /** A command that was started. */
    record Running(String line, Process process, Path out, Path err) {
        /** Starts the command. Its output goes to files, because servers that outlive the command would hold a pipe open. */
        static Running start(String line, ProcessBuilder builder) throws IOException {
            var out = Files.createTempFile(Path.of("target"), "shell", ".out");
            var err = Files.createTempFile(Path.of("target"), "shell", ".err");
            var process = builder.redirectOutput(out.toFile())
                    .redirectError(err.toFile())
                    .start();
            return new Running(line, process, out, err);
        }

        Ended await() throws IOException {
            return await(TIMEOUT);
        }

        Ended await(Duration timeout) throws IOException {
            try {
                if (!process.waitFor(timeout.toSeconds(), TimeUnit.SECONDS)) {
                    stop();
                    throw new IllegalStateException("still running: " + line + "\n" + Files.readString(err));
                }
            } catch (InterruptedException e) {
                stop();
                Thread.currentThread().interrupt();
                throw new IOException(e);
            }
            return new Ended(
                    process.exitValue(),
                    Files.readString(out, StandardCharsets.UTF_8),
                    Files.readString(err, StandardCharsets.UTF_8));
        }

        /** Stops the command and its descendants. SIGTERM comes first, so that a command can stop the servers that it has detached. */
        private void stop() {
            var all = Stream.concat(Stream.of(process.toHandle()), process.descendants())
                    .toList();
            all.forEach(ProcessHandle::destroy);
            CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
                    .completeOnTimeout(null, 1, TimeUnit.MINUTES)
                    .join();
            all.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Runs a command in this JVM, with the endpoints and the token of this shell as options. */
    public Ended concord(String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new StringWriter();
        var terminal = Terminal.plain(new OutputStreamWriter(out, StandardCharsets.UTF_8), err);
        var line = Concord.commandLine(terminal, InputStream.nullInputStream(), out, arguments);
        var exitCode = line.execute(withAccess(line, List.of(arguments)));
        terminal.out().flush();
        return new Ended(exitCode, out.toString(StandardCharsets.UTF_8), err.toString());
    }

    /**
     * Inserts the options for access right after the names of the command, because the arguments may end with {@code --} and
     * operands.
     */
    private String[] withAccess(CommandLine line, List<String> arguments) {
        var commands = commands(line, arguments);
        var options = commands.get(commands.size() - 1).getCommandSpec().optionsMap();
        var all = new ArrayList<>(arguments);
        for (var option : Map.of("--endpoint", "CONCORD_ENDPOINTS", "--token", "CONCORD_TOKEN")
                .entrySet()) {
            var value = environment.get(option.getValue());
            if (value != null && options.containsKey(option.getKey()) && !arguments.contains(option.getKey())) {
                all.addAll(commands.size() - 1, List.of(option.getKey(), value));
            }
        }
        return all.toArray(String[]::new);
    }

    /** Returns the command line itself and the subcommands that the first arguments name. */
    private static List<CommandLine> commands(CommandLine line, List<String> arguments) {
        var commands = new ArrayList<>(List.of(line));
        for (var argument : arguments) {
            var next = commands.get(commands.size() - 1).getSubcommands().get(argument);
            if (next == null) {
                break;
            }
            commands.add(next);
        }
        return commands;
    }

    /** Starts a line of {@code sh}, which may contain {@link #command}. */
    Running start(String line) throws IOException {
        var builder = new ProcessBuilder("sh", "-c", line)
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()));
        builder.environment().keySet().removeIf(name -> name.startsWith("CONCORD_"));
        builder.environment().putAll(environment);
        return Running.start(line, builder);
    }

    /** Returns the quoted command that runs a script of the checkout, given by name, or any script, given by path. */
    static String command(String script, String... arguments) {
        return "'" + Clusters.projectHome().resolve("bin").resolve(script) + "' '" + String.join("' '", arguments)
                + "'";
    }
}
