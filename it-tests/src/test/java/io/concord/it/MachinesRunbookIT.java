package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.SigningKey;
import io.concord.cli.dev.keys.TestCertificates;
import io.concord.cli.dev.keys.TokenClaims;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.cli.dev.keys.TokenMinter;
import io.concord.cli.dev.layout.FreePorts;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the documents' commands for machines with systemd exactly as written: from the first certificate to the end of an upgrade,
 * over HTTPS, with a backup and its restore, and with all commands for troubleshooting.
 */
@Tag("long")
class MachinesRunbookIT {
    private static final List<String> IDS = List.of("n1", "n2", "n3");
    private static final String ADMIN = "/etc/concord/admin.token";
    private static final Pattern CRON = Pattern.compile("^\\d+ \\d+ \\* \\* \\* backup (.+)$", Pattern.MULTILINE);
    private static final Pattern PROFILE = Pattern.compile("(?s)```properties\n(.*?)```");

    /** The secret that the nodes share for their tokens, as random as one in production. */
    private static final String TOKENS_SECRET = UUID.randomUUID().toString() + UUID.randomUUID();

    private final Path root = Clusters.emptied("machines");
    private final TestCertificates forClients = new TestCertificates("clients trust it");
    private final Map<String, SystemdMachine> machines = new LinkedHashMap<>();
    private final Runbook page = Runbook.of("docs/operations/machines.md");
    private final StandIns programs = new StandIns(root.resolve("programs"));
    private String current = "";

    MachinesRunbookIT() throws IOException {}

    @BeforeEach
    void make_three_machines() throws IOException {
        for (var node : new FreePorts().nodes(IDS.size())) {
            machines.put(node.id(), new SystemdMachine(node, root.resolve(node.id())));
        }
        programs.program("systemctl", arguments -> machine(current).systemctl(arguments));
        SystemdMachine.replaceProgramsOfRoot(programs);
        programs.program("chown", arguments -> assertThat(arguments).startsWith("-R", "concord"));
        programs.program("mail");
        programs.program("journalctl", arguments -> assertThat(arguments).endsWith("-u", "concord"));
        programs.program("iostat", arguments -> assertThat(arguments).endsWith("-x", "5"));
        programs.program("dig", arguments -> assertThat(arguments).endsWith("SRV", "localhost"));
        programs.script("concord", "#!/bin/sh\nexec '" + machine("n1").path("/usr/local/bin/concord") + "' \"$@\"\n");
        programs.script("uuidgen", "#!/bin/sh\ncat /proc/sys/kernel/random/uuid\n");
    }

    @AfterEach
    void stop_machines_and_programs() {
        machines.values().forEach(SystemdMachine::close);
        programs.close();
    }

    @Test
    void the_unit_runs_a_folder_of_init_and_its_renewed_certificate() throws Exception {
        current = "n1";
        var machine = machine(current);
        var own = Files.createDirectories(root.resolve("operator"));
        Files.createSymbolicLink(own.resolve("bin"), machine.path("/opt/concord/bin"));
        var operator = shell(own).replace("n1=host1 n2=host2 n3=host3", InitIT.argument(machine.node()));
        var onMember = machine.shell(shell(own.resolve("concord-cluster")));
        var steps = page.blocks("Install");
        on(current, steps.get(0));
        on(current, steps.get(1));

        operator.run(page.block("Create the folders"));
        onMember.run(steps.get(2));
        machine.configure(Map.of("JAVA_HOME", System.getProperty("java.home"), "JVM_ARGS", ServerProcess.JVM_ARGS));
        onMember.run(steps.get(3));
        InitIT.awaitReady(machine.node());
        operator.run(page.block("The first token"));
        var renewal = Runbook.of("docs/operations/cluster-tls.md").blocks("Change them");
        operator.run(renewal.get(0));
        onMember.run(renewal.get(1));

        assertThat(machine.path("/etc/concord/founding")).isEmptyDirectory();
        InitIT.awaitServed(operator, machine.node(), own.resolve("concord-cluster/n1"));
    }

    @Test
    void the_documented_commands_install_monitor_back_up_restore_and_upgrade_a_cluster() throws Exception {
        makeCertificates();
        for (var id : IDS) {
            install(id);
        }
        var shell = operator();
        shell.run(page.block("Check the cluster").get(0));
        await().atMost(Clusters.START_TIMEOUT)
                .until(() -> shell.tryOut("bin/concord status").exitCode() == 0);
        for (var machine : machines.values()) {
            machine.configure(Map.of("CONCORD_CLUSTER_BOOTSTRAP", "false"));
        }
        assertThat(shell.run(page.block("Check the cluster"))).contains(IDS);
        shell.run(Runbook.of("docs/operations/operations.md").block("Monitor"));
        askByProfile();

        assertThat(shell.run("bin/concord put greeting hello")).startsWith("revision ");
        var commandLine = Runbook.of("docs/reference/command-line.md");
        shell.run(String.join("\n", commandLine.block("How a command ends")));
        assertThat(shell.run("bin/concord get jobs/7")).isEqualTo("done");
        shell.run(commandLine.block("For programs"));
        assertThat(shell.run("bin/concord get jobs/7")).isEqualTo("checked");
        var backup = backUp(shell);
        current = "n1";
        new MachineAdvice(machine("n1"), root.resolve("advice")).run(shell, backup);
        assertThat(shell.run("bin/concord get greeting")).isEqualTo("hello");
        upgrade(shell);
        assertThat(shell.run("bin/concord get greeting")).isEqualTo("hello");

        createAgain(shell);
        assertThat(shell.tryOut("bin/concord get greeting").exitCode()).isEqualTo(7);
        shell.replace(" FILE", " " + backup).run("bin/concord backup restore FILE");
        assertThat(shell.run("bin/concord get greeting")).isEqualTo("hello");
    }

    /**
     * Makes the certificates. The authority has a directory of its own, which stands for a separate machine. This method copies
     * the files that an operator would carry from one machine to another.
     */
    private void makeCertificates() throws IOException {
        var steps = Runbook.of("docs/operations/cluster-tls.md").blocks("Key stores");
        var authority = Files.createDirectories(root.resolve("authority"));
        shell(authority).run(steps.get(0));
        for (var id : IDS) {
            var etc = machine(id).path("/etc/concord");
            var onMember = shell(etc).replace("n1", id);
            onMember.run(steps.get(1));
            Files.move(etc.resolve(id + ".csr"), authority.resolve(id + ".csr"));
            shell(authority).replace("n1", id).run(steps.get(2));
            for (var file : List.of("authority.pem", "truststore.p12", id + ".pem")) {
                Files.copy(authority.resolve(file), etc.resolve(file));
            }
            onMember.run(steps.get(3));
        }
    }

    private void install(String id) throws Exception {
        var machine = machine(id);
        var steps = page.blocks("Install");
        current = id;
        var shell = machine.shell(shell(Clusters.projectHome()));
        shell.run(steps.get(0));
        shell.run(steps.get(1));
        shell.run(page.block("With key stores and an identity provider"));
        assertOthersMayRead(machine.path("/opt/concord"));
        for (var password : List.of("keystore-password", "truststore-password")) {
            Files.writeString(machine.path("/etc/concord").resolve(password), OperatorShell.PASSWORD);
        }
        forClients.pem(machine.path("/etc/concord/tls.crt"), machine.path("/etc/concord/tls.key"), "CN=" + id);
        Files.writeString(machine.path("/etc/concord/tokens.secret"), TOKENS_SECRET);
        machine.configure(settings(machine));
        keepPrivate(machine.path("/etc/concord"));
        shell.run(steps.get(3));
    }

    /** Checks that all users can read the installation: root installs it, but the service runs as a user of its own. */
    private static void assertOthersMayRead(Path installed) throws IOException {
        try (var files = Files.walk(installed)) {
            assertThat(files).isNotEmpty().allSatisfy(file -> {
                var mode = Files.getPosixFilePermissions(file);
                assertThat(mode).as(file.toString()).contains(PosixFilePermission.OTHERS_READ);
                if (Files.isDirectory(file)) {
                    assertThat(mode).as(file.toString()).contains(PosixFilePermission.OTHERS_EXECUTE);
                }
            });
        }
    }

    /** Makes all files private except the certificates, which everybody may read. */
    private static void keepPrivate(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            for (var file : files.toList()) {
                var open = file.toString().matches(".*\\.(pem|crt)");
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(open ? "rw-r--r--" : "rw-------"));
            }
        }
    }

    /** Returns the settings that an operator has to edit, and those that three nodes on one machine need in addition. */
    private Map<String, String> settings(SystemdMachine machine) {
        var node = machine.node();
        var members =
                machines.values().stream().map(other -> other.node().member()).collect(Collectors.joining(","));
        var settings = new LinkedHashMap<String, String>();
        settings.put("CONCORD_NODE_ID", node.id());
        settings.put("CONCORD_CLUSTER_MEMBERS", members);
        settings.put("CONCORD_CLUSTER_BOOTSTRAP", "true");
        settings.put("CONCORD_CLUSTER_TLS_KEYSTORE", "/etc/concord/" + node.id() + ".p12");
        settings.put("MP_JWT_VERIFY_ISSUER", TokenClaims.ISSUER);
        settings.put("MP_JWT_VERIFY_AUDIENCES", TokenClaims.AUDIENCE);
        settings.put("MP_JWT_VERIFY_PUBLICKEY_LOCATION", "file:" + root.resolve("issuer/public-key.pem"));
        settings.put("CONCORD_TOKENS_SECRET_FILE", "/etc/concord/tokens.secret");
        settings.put("CONCORD_LIMITS_REQUESTS_PER_SECOND", "10000");
        settings.put("CONCORD_LIMITS_BYTES_PER_SECOND", "100000000");
        settings.put("JAVA_HOME", System.getProperty("java.home"));
        settings.put("JVM_ARGS", ServerProcess.JVM_ARGS);
        settings.put("CONCORD_HTTPS_HOST", "127.0.0.1");
        settings.put("CONCORD_HTTPS_PORT", Integer.toString(node.httpsPort()));
        settings.put("CONCORD_HTTP_PORT", Integer.toString(node.httpPort()));
        SigningKey.inDirectory(root.resolve("issuer"));
        return settings;
    }

    /** Returns the operator's shell on the first machine, with a token and the authority that clients trust. */
    private OperatorShell operator() throws Exception {
        var machine = machine("n1");
        var token = new TokenMinter(SigningKey.inDirectory(root.resolve("issuer")))
                .mint("operator", TokenGroup.ADMIN, Duration.ofHours(1));
        Files.writeString(machine.path(ADMIN), token);
        Files.writeString(machine.path("/etc/concord/token"), token);
        Files.writeString(machine.path("/etc/concord/backup.token"), token);
        Files.writeString(machine.path("/etc/concord/ca.crt"), forClients.authority());
        keepPrivate(machine.path("/etc/concord"));
        var shell = shell(Clusters.projectHome());
        for (var id : IDS) {
            var here = "127.0.0.1:" + machine(id).node().httpsPort();
            shell.replace(id + ":9443", here).replace("10.0.0." + id.substring(1) + ":9443", here);
        }
        return machine.shell(shell);
    }

    private void askByProfile() throws Exception {
        var shell = operator();
        var profile = PROFILE.matcher(Files.readString(Runbook.file("docs/reference/command-line.md")));
        assertThat(profile.find()).isTrue();
        var file = Files.writeString(root.resolve("profiles.properties"), shell.here(profile.group(1)));

        assertThat(shell.run("CONCORD_PROFILES=" + file + " bin/concord members"))
                .contains(IDS);
    }

    /** Makes a backup with the documented line for cron and the installed command; returns the backup's file. */
    private String backUp(OperatorShell shell) throws IOException {
        var document = Files.readString(Runbook.file("docs/operations/backup.md"));
        Files.createDirectories(machine("n1").path("/var/backups/concord"));
        var cron = CRON.matcher(document);
        assertThat(cron.find()).isTrue();
        var made = Client.json(shell.run(cron.group(1)));

        return made.getString("file");
    }

    private void upgrade(OperatorShell shell) throws IOException {
        var steps = page.blocks("Upgrade, and restart");
        var status = Client.json(shell.run("bin/concord status --output json"));
        var leader = status.getString("leader");
        var order = new ArrayList<>(IDS);
        order.remove(leader);
        order.add(leader);
        assertThat(status.getJsonArray("members").getValuesAs(JsonObject.class)).hasSize(IDS.size());
        for (var id : order) {
            assertThat(steps.get(0)).endsWith("systemctl stop concord", "systemctl start concord");
            shell.run(steps.get(0).get(0));
            if (id.equals(leader)) {
                shell.run(steps.get(1));
            }
            on(id, List.of("systemctl stop concord"));
            on(id, page.block("Install", 1));
            on(id, List.of("systemctl start concord"));
        }
        shell.run(steps.get(0).get(0));
        assertThat(shell.run(steps.get(2))).contains("the cluster uses formats up to level");
    }

    private void createAgain(OperatorShell operator) throws IOException {
        var steps = page.blocks("Create the cluster again");
        on("n1", steps.get(0));
        for (var step : List.of(steps.get(1), List.of("systemctl start concord"))) {
            for (var id : IDS) {
                on(id, step);
            }
        }
        await().atMost(Clusters.START_TIMEOUT)
                .until(() -> operator.tryOut("bin/concord status").exitCode() == 0);
        for (var id : IDS) {
            assertThat(machine(id).path("/etc/concord/founding")).isEmptyDirectory();
        }
    }

    private void on(String id, List<String> commands) throws IOException {
        current = id;
        machine(id).shell(shell(Clusters.projectHome())).run(commands);
    }

    private OperatorShell shell(Path directory) throws IOException {
        return new OperatorShell(directory, programs)
                .replace("concord-0.1.0-SNAPSHOT.tar.gz", Archive.file().toString());
    }

    private SystemdMachine machine(String id) {
        return java.util.Objects.requireNonNull(machines.get(id), id);
    }
}
