package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.layout.NodeLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A simulated machine with systemd on which one node is installed. The unit's start command runs as a plain process, with the
 * environment, credentials and directories that the unit declares. Absolute paths of the machine are below a local directory.
 */
final class SystemdMachine implements AutoCloseable {
    private static final Pattern SETTING = Pattern.compile("^(\\w+)=(.*)$", Pattern.MULTILINE);
    private static final Pattern VARIABLE = Pattern.compile("^([A-Z][A-Z0-9_]*)=(.*)$", Pattern.MULTILINE);
    private static final List<String> OWN_PLACES = List.of(
            "/opt/concord",
            "/etc/concord",
            "/etc/systemd",
            "/usr/local/bin",
            "/var/lib/concord",
            "/var/log/concord",
            "/var/backups");
    private static final String UNIT = "/etc/systemd/system/concord.service";

    private final NodeLayout node;
    private final Path root;
    private @Nullable ServerProcess running;

    SystemdMachine(NodeLayout node, Path root) throws IOException {
        this.node = node;
        this.root = root;
        for (var place :
                List.of("/opt", "/etc/systemd/system", "/etc/concord", "/usr/local/bin", "/var/lib", "/var/log")) {
            Files.createDirectories(path(place));
        }
    }

    /** Adds substitutes for the programs that create the user of the service and give files to it. */
    static void replaceProgramsOfRoot(StandIns programs) throws IOException {
        programs.program(
                "useradd",
                arguments -> assertThat(arguments).startsWith("--system").endsWith("concord"));
        // Skips the options for owner and group: the test does not run as root, and the group does not exist.
        programs.script("install", """
                #!/bin/sh
                for argument in "$@"; do
                    shift
                    case $argument in
                        -g|-o) skipped=yes ;;
                        *) if [ "${skipped:-}" ]; then skipped=; else set -- "$@" "$argument"; fi ;;
                    esac
                done
                exec /usr/bin/install "$@"
                """);
    }

    NodeLayout node() {
        return node;
    }

    /** Returns the local path of a path on this machine. */
    Path path(String absolute) {
        return Path.of(root + absolute);
    }

    /** Makes a shell use the directories of this machine, and returns it. */
    OperatorShell shell(OperatorShell shell) {
        OWN_PLACES.forEach(place -> shell.replace(place, path(place).toString()));
        return shell;
    }

    /** Edits the file of environment variables: changes those that it has and adds the others. */
    void configure(Map<String, String> changes) throws IOException {
        var file = path("/etc/concord/concord.env");
        var text = new StringBuilder(Files.readString(file));
        for (var change : changes.entrySet()) {
            var line = change.getKey() + "=" + change.getValue();
            var found = Pattern.compile("(?m)^" + change.getKey() + "=.*$").matcher(text);
            if (found.find()) {
                text.replace(found.start(), found.end(), line);
            } else {
                text.append(line).append('\n');
            }
        }
        Files.writeString(file, text);
    }

    /** Does what {@code systemctl} does with these arguments. */
    void systemctl(List<String> arguments) throws IOException, InterruptedException {
        switch (String.join(" ", arguments)) {
            case "daemon-reload" -> unit("ExecStart");
            case "enable --now concord", "start concord" -> start();
            case "stop concord" -> stop();
            case "reset-failed concord" -> {}
            case "status concord" -> require(running != null && running.isAlive(), "the process does not run");
            default -> throw new IllegalArgumentException("not known here: " + arguments);
        }
    }

    /** Kills the node, and does not restart it. */
    void kill() throws InterruptedException {
        Objects.requireNonNull(running).process().destroyForcibly().waitFor();
    }

    private void start() throws IOException {
        if (running != null && running.isAlive()) {
            return;
        }
        for (var place : Map.of("/var/lib/", "StateDirectory", "/var/log/", "LogsDirectory")
                .entrySet()) {
            var directory = Files.createDirectories(path(place.getKey() + unit(place.getValue())));
            var mode = unit(place.getValue() + "Mode");
            require(mode.equals("0700"), "of mode " + mode);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
        }
        running = ServerProcess.start(node.id(), here(unit("ExecStart")), root, root.resolve("journal"), environment());
    }

    private void stop() throws IOException, InterruptedException {
        var server = running;
        if (server == null) {
            throw new IllegalStateException("the process does not run");
        }
        var status = server.stop(Long.parseLong(unit("TimeoutStopSec").replace("s", "")));
        require(Integer.toString(status).equals(unit("SuccessExitStatus")), "it ended with " + status);
    }

    /** Returns the first value of a setting of the unit. */
    private String unit(String setting) throws IOException {
        return SETTING.matcher(Files.readString(path(UNIT)))
                .results()
                .filter(line -> line.group(1).equals(setting))
                .map(line -> line.group(2))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the unit has no " + setting));
    }

    private Map<String, String> environment() throws IOException {
        var credentials = Files.createDirectories(root.resolve("credentials"));
        var variables = new LinkedHashMap<String, String>();
        var settings = SETTING.matcher(Files.readString(path(UNIT))).results().toList();
        for (var setting : settings) {
            var value = setting.group(2);
            switch (setting.group(1)) {
                case "LoadCredential" -> {
                    var named = value.split(":", 2);
                    Files.writeString(credentials.resolve(named[0]), credential(named[0], path(named[1])));
                }
                case "Environment" -> {
                    var named = value.replace("%d", credentials.toString()).split("=", 2);
                    variables.put(named[0], here(named[1]));
                }
                default -> {}
            }
        }
        // Variables of the file override those of the unit.
        VARIABLE.matcher(Files.readString(Path.of(here(unit("EnvironmentFile")))))
                .results()
                .forEach(variable -> variables.put(variable.group(1), here(variable.group(2))));
        return variables;
    }

    /** A missing file is an error, unless the unit sets a value for the credential. */
    private String credential(String name, Path file) throws IOException {
        var fallback = Pattern.compile("(?m)^SetCredential=" + name + ":(.+)$").matcher(Files.readString(path(UNIT)));
        return !Files.exists(file) && fallback.find() ? fallback.group(1) : Files.readString(file);
    }

    private String here(String value) {
        return OWN_PLACES.stream()
                .filter(value::startsWith)
                .findFirst()
                .map(place -> root + value)
                .orElse(value);
    }

    private static void require(boolean met, String otherwise) {
        if (!met) {
            throw new IllegalStateException(otherwise);
        }
    }

    @Override
    public void close() {
        if (running != null) {
            ServerProcess.close(List.of(running));
        }
    }
}
