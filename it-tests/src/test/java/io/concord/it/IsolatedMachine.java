package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs programs with a network, processes and mounts of their own, in namespaces of Linux. It needs root. The programs see the
 * files of this machine, except {@code /run} and {@code /dev/shm}. All ports are free, and no connection enters or leaves, so a
 * test sends its requests with a program such as {@code curl}.
 *
 * <p>All programs end with {@link #close}, or with this JVM, even if it is killed.
 */
final class IsolatedMachine implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** The first process. It ends when its input does, and Linux then kills the others. With systemd, resolv.conf is in /run. */
    private static final String INIT = """
            resolver=$(readlink -f /etc/resolv.conf)
            mount -t tmpfs tmpfs /run
            mount -t tmpfs tmpfs /dev/shm
            case $resolver in /run/*) install -D -m 0644 /dev/null "$resolver" ;; esac
            ip link set lo up
            echo ready
            cat
            exit
            """;

    private final Path directory;
    private final Process unshare;
    private final Map<String, String> variables = new LinkedHashMap<>(Map.of("no_proxy", "*", "NO_PROXY", "*"));

    /** @param directory the working directory of the programs */
    IsolatedMachine(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        unshare = new ProcessBuilder("unshare", "--net", "--pid", "--mount-proc", "--kill-child", "sh", "-euc", INIT)
                .redirectErrorStream(true)
                .start();
        assertThat(unshare.inputReader(StandardCharsets.UTF_8).readLine())
                .as("this test needs Linux, root, and the programs unshare, nsenter and ip")
                .isEqualTo("ready");
    }

    Path directory() {
        return directory;
    }

    /** Sets an environment variable for all later programs. */
    void export(String name, String value) {
        variables.put(name, value);
    }

    /** Runs a program that must not fail, and returns its standard output. */
    String run(String... command) throws IOException {
        var ended = tryOut(command);
        assertThat(ended.exitCode())
                .as("%s%n%s%s", String.join(" ", command), ended.out(), ended.err())
                .isZero();
        return ended.out();
    }

    /** Runs a program, which may fail. */
    Shell.Ended tryOut(String... command) throws IOException {
        return start(command).await(TIMEOUT);
    }

    /** Starts a program in the background. It is a descendant of the returned process. */
    Shell.Running start(String... command) throws IOException {
        var builder = new ProcessBuilder(command).directory(directory.toFile()).redirectInput(new File("/dev/null"));
        builder.environment().keySet().removeIf(name -> name.startsWith("CONCORD_"));
        return Shell.Running.start(String.join(" ", command), enter(builder));
    }

    /** Changes a builder, which must have a directory, so that its program runs on this machine. */
    ProcessBuilder enter(ProcessBuilder builder) {
        var namespaces = "/proc/" + unshare.pid() + "/ns/";
        var command = new ArrayList<>(List.of(
                "nsenter",
                "--net=" + namespaces + "net",
                "--mount=" + namespaces + "mnt",
                "--pid=" + namespaces + "pid_for_children",
                "env",
                "--chdir=" + builder.directory().getAbsolutePath()));
        command.addAll(builder.command());
        builder.environment().putAll(variables);
        return builder.command(command);
    }

    @Override
    public void close() throws IOException {
        unshare.getOutputStream().close();
        unshare.onExit().join();
    }
}
