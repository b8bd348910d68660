package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs the commands that the documents recommend in their sentences and tables, exactly as written, on a machine with a node of a
 * cluster. Each must be used correctly and refer only to what exists.
 */
final class MachineAdvice {
    /** A command without its arguments. The name alone may be incomplete, so errors of usage are accepted. */
    private static final Pattern NAME = Pattern.compile("(?:(?:bin/)?concord|java -jar)(?: [a-z][a-z.-]*)+");

    private static final Pattern CONCORD = Pattern.compile("(?:bin/)?concord .*");

    private static final int USAGE = 2;
    private static final int CHECK_FAILED = 3;
    private static final int REFUSED = 4;
    private static final int NOT_FOUND = 7;

    private final SystemdMachine machine;
    private final Path directory;

    /** @param directory a directory to create, for the files that the commands name */
    MachineAdvice(SystemdMachine machine, Path directory) throws IOException {
        this.machine = machine;
        this.directory = Files.createDirectories(directory);
        Files.createDirectories(directory.resolve("deploy/compose/keys"));
        Files.createSymbolicLink(
                directory.resolve("bin"), Clusters.projectHome().resolve("bin"));
        Files.createSymbolicLink(directory.resolve("concord.jar"), machine.path("/opt/concord/lib/concord.jar"));
        Files.createSymbolicLink(directory.resolve("messages.log"), machine.path("/var/log/concord/messages.log"));
        for (var name : List.of("n1.p12", "truststore.p12", "tls.crt", "tls.key")) {
            Files.copy(machine.path("/etc/concord").resolve(name), directory.resolve(name));
        }
        Files.copy(directory.resolve("tls.key"), directory.resolve("old.key"));
        Files.copy(machine.path("/etc/concord/authority.pem"), directory.resolve("authority-2.pem"));
        Files.writeString(directory.resolve("price.json"), "{}");
        Files.createSymbolicLink(directory.resolve("report.sh"), Path.of("/bin/true"));
    }

    /** Runs all commands, and then the checklist for production. */
    void run(OperatorShell operator, String backup) throws IOException {
        var node = machine.node();
        var token = Files.readString(machine.path("/etc/concord/admin.token"));
        Files.writeString(directory.resolve("auth.header"), "Authorization: Bearer " + token + "\n");
        var shell = operator.in(directory)
                .replace("HOST:9443", "127.0.0.1:" + node.httpsPort())
                .replace("http://127.0.0.1:9080", "http://127.0.0.1:" + node.httpPort())
                .replace("http://node-1.example:9080", "http://127.0.0.2:" + node.httpPort())
                .replace("node-1.example:9443", "127.0.0.1:" + node.httpsPort())
                .replace("node-1.example:7800", node.member().replaceFirst(".*=", ""))
                .replace("DATA_DIR", machine.path("/var/lib/concord/data").toString())
                .replace("--dir DIR", "--dir " + Path.of(backup).getParent())
                .replace("--dir DRILL", "--dir " + directory.resolve("drill"))
                .replace(" FILE", " " + backup)
                .replace(" remove ID", " remove nobody")
                .replace(" remove concord-1", " remove nobody")
                .replace("/ID", "/n1")
                .replace(" ID", " n1")
                .replace(" KEY VALUE", " greeting hello")
                .replace(" KEY", " greeting")
                .replace(" NAME", " localhost")
                .replace(" COMMAND", " true");
        shell.run("export CURL_CA_BUNDLE=/etc/concord/ca.crt");
        shell.run("CONCORD_TOKEN=" + token);
        shell.run("N=https://127.0.0.1:" + node.httpsPort());
        shell.run("NODE=https://127.0.0.1:" + node.httpsPort());
        shell.run("CA=/etc/concord/ca.crt");
        shell.run("T=" + token);
        for (var block : Runbook.of("docs/operations/troubleshooting.md").blocks("Troubleshooting")) {
            for (var line : block) {
                assertThat(shell.tryOut(line).exitCode()).as(line).isIn(0, CHECK_FAILED);
            }
        }
        var wrong = new ArrayList<String>();
        var checklist = SecurityChecklist.commands();
        for (var command : Advice.forMachines()) {
            if (!checklist.contains(command)) {
                var ended = shell.tryOut(command);
                if (!isUsable(command, ended)) {
                    wrong.add(command + ": " + ended);
                }
            }
        }
        assertThat(wrong).isEmpty();
        SecurityChecklist.assertFulfilled(shell, machine.node());
    }

    private static boolean isUsable(String command, Shell.Ended ended) {
        var code = ended.exitCode();
        if (NAME.matcher(command).matches()) {
            return List.of(0, USAGE, CHECK_FAILED, REFUSED, NOT_FOUND).contains(code);
        }
        if (command.contains("concord backup restore FILE")) {
            return code == (command.endsWith("--force") ? 0 : REFUSED);
        }
        if (command.contains("concord backup ") && !command.endsWith("--abort")) {
            return code == 0;
        }
        if (CONCORD.matcher(command).matches()) {
            return List.of(0, CHECK_FAILED, REFUSED, NOT_FOUND).contains(code);
        }
        var found = !ended.out().contains("\"status\":404") && !ended.out().contains("\"status\":405");
        return found && (code == 0 || (code == 1 && command.startsWith("grep ")));
    }
}
