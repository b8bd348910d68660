package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * A shell that runs the commands of a document one after the other. It replaces the document's names by local ones and enters
 * {@link #PASSWORD} at prompts.
 */
final class OperatorShell {
    /** The password of every key store that a command creates. */
    static final String PASSWORD = "correct-horse";

    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    private final Path directory;
    private final Path programs;
    private final Map<String, String> replacements = new LinkedHashMap<>();
    private final List<String> remembered = new ArrayList<>();
    private UnaryOperator<ProcessBuilder> machine = UnaryOperator.identity();

    /** @param directory the working directory of the commands */
    OperatorShell(Path directory, StandIns programs) {
        this.directory = directory;
        this.programs = programs.directory();
    }

    /** Replaces {@code text} by {@code here} in all later commands. Replacements apply in the order of these calls. */
    OperatorShell replace(String text, String here) {
        replacements.put(text, here);
        return this;
    }

    /** Runs all later commands on this machine. */
    OperatorShell on(IsolatedMachine isolated) {
        machine = isolated::enter;
        return this;
    }

    /** Runs all later commands in a container, in the home directory of its root. */
    OperatorShell inContainer(Podman podman, String container) {
        machine = builder -> {
            builder.command().addAll(0, List.of("podman", "exec", "--workdir=/root", container));
            return podman.machine().enter(builder);
        };
        return this;
    }

    /** Returns a shell with the same replacements and variables in another directory. */
    OperatorShell in(Path other) {
        var shell = new OperatorShell(other, programs);
        shell.replacements.putAll(replacements);
        shell.remembered.addAll(remembered);
        shell.machine = machine;
        return shell;
    }

    private OperatorShell(Path directory, Path programs) {
        this.directory = directory;
        this.programs = programs;
    }

    /** Runs commands that must not fail, and returns what the last one printed. */
    String run(List<String> lines) throws IOException {
        var printed = "";
        for (var line : lines) {
            printed = run(line);
        }
        return printed;
    }

    /** Runs a command that must not fail, and returns what it printed. */
    String run(String line) throws IOException {
        var ended = tryOut(line);
        assertThat(ended.exitCode())
                .as("%s%n%s%s", line, ended.out(), ended.err())
                .isZero();
        return ended.out();
    }

    /** Runs a command, which may fail. Variables and functions that it sets stay defined for later commands. */
    Shell.Ended tryOut(String line) throws IOException {
        var here = here(line);
        if (here.matches("export .*|[a-z]+\\(\\) \\{.*|[A-Z_]+=\\S+|T=.*")) {
            remembered.add(here);
        }
        return Shell.Running.start(here, process(here)).await(TIMEOUT);
    }

    /** Returns the text with all replacements made. */
    String here(String text) {
        var here = text;
        for (var replacement : replacements.entrySet()) {
            here = here.replace(replacement.getKey(), replacement.getValue());
        }
        return here;
    }

    /** Starts a command in the background. The caller must end the process. */
    Process start(String line) throws IOException {
        return Shell.Running.start(line, process("exec " + here(line))).process();
    }

    private ProcessBuilder process(String command) throws IOException {
        var script = String.join("\n", remembered) + "\n" + command;
        var in = Files.writeString(
                Files.createTempFile(Path.of("target"), "operator", ".in"), PASSWORD + "\n" + PASSWORD + "\n");
        var builder = new ProcessBuilder("sh", "-euc", script)
                .directory(directory.toFile())
                .redirectInput(in.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("CONCORD_"));
        builder.environment().merge("PATH", programs + ":", (path, first) -> first + path);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("HOME", directory.toString());
        return machine.apply(builder);
    }
}
