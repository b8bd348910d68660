package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TestCertificates;
import jakarta.json.Json;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the documents' commands for Kubernetes exactly as written: install, grow, shrink, replace a lost volume, change the image.
 * {@link Pods} and stand-ins for {@code helm} and {@code kubectl} replace the Kubernetes cluster.
 */
@Tag("long")
class KubernetesRunbookIT {
    private static final int MOST = 4;
    private static final Pattern SET = Pattern.compile("([^=]+)=(.*)");

    private final Path root = Clusters.emptied("kubernetes");
    private final Path keys = Files.createDirectories(root.resolve("operator"));
    private final Pods pods = new Pods(root.resolve("pods"), MOST);
    private final StandIns programs = new StandIns(root.resolve("programs"));
    private final Runbook page = Runbook.of("docs/operations/kubernetes.md");
    private final OperatorShell shell = new OperatorShell(keys, programs);

    KubernetesRunbookIT() throws IOException {}

    @BeforeEach
    void make_keys_and_programs() throws Exception {
        var project = Clusters.projectHome();
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rwx------"));
        Runbook.copyDeploy(keys);
        shell.replace("bin/concord ", project.resolve("bin/concord") + " ");
        programs.program("podman", arguments -> assertThat(arguments).startsWith("push", "concord:0.1.0-SNAPSHOT"));
        programs.program("helm", this::helm);
        programs.program("kubectl", this::kubectl);
        var names = IntStream.range(0, MOST).mapToObj(i -> "concord-" + i).toList();
        shell.run("java deploy/compose/Keys.java '" + keys + "' " + String.join(" ", names));
        for (var password : List.of("keystore-password", "truststore-password")) {
            Files.copy(keys.resolve("store-password"), keys.resolve(password));
        }
        var forClients = new TestCertificates("clients trust it");
        forClients.pem(keys.resolve("tls.crt"), keys.resolve("tls.key"), "CN=concord");
        Files.writeString(keys.resolve("ca.pem"), forClients.authority());
        Files.copy(keys.resolve("admin-token"), keys.resolve("backup.token"));
    }

    @AfterEach
    void stop_pods_and_programs() {
        pods.close();
        programs.close();
    }

    @Test
    void the_documented_commands_install_scale_repair_and_upgrade_a_cluster() throws Exception {
        shell.run(page.block("Install"));
        find(MOST - 1);
        assertThat(shell.run("bin/concord put greeting hello")).startsWith("revision ");

        var before = pods.address("concord-2");
        pods.restart("concord-2");
        shell.run("bin/concord upgrade check --wait 4m");
        var after = pods.address("concord-2");
        assertThat(after).isNotEqualTo(before);
        assertThat(shell.run("bin/concord members")).contains(pods.address("concord-2"));

        askFromOutside(page.block("Check the cluster", 0));
        shell.run(page.block("Check the cluster", 1));
        shell.run(page.block("Nightly backups"));
        assertThat(pods.address("concord-2"))
                .as("backups by the clock restart nobody")
                .isEqualTo(after);

        find(MOST);
        shell.run(page.block("Grow"));
        assertThat(voters()).hasSize(MOST);

        shell.run(page.block("Shrink"));
        find(MOST - 1);
        assertThat(voters()).hasSize(MOST - 1);

        shell.run(page.block("Enlarge a disk"));
        runInlineCommands();
        shell.run(page.block("Replace a disk"));
        assertThat(voters()).hasSize(MOST - 1);

        shell.run(page.block("Upgrade, and restart", 0));
        shell.run(page.block("Upgrade, and restart", 1));
        shell.run("bin/concord upgrade check --wait 4m");
        assertThat(shell.run("bin/concord get greeting")).isEqualTo("hello");

        shell.run(page.block("Create the cluster again"));
        assertThat(voters()).hasSize(MOST - 1);
        assertThat(shell.tryOut("bin/concord get greeting").exitCode()).isEqualTo(7);
    }

    private void runInlineCommands() throws IOException {
        var advised = shell.in(keys).replace("POD", "concord-0").replace("NAME", "machine-of-concord-0");
        advised.run(Advice.forKubernetes());
        assertThat(programs.calls())
                .contains("kubectl --namespace concord delete statefulset concord --cascade=orphan");
        assertThat(voters()).as("pods run on without their set").hasSize(MOST - 1);
    }

    /**
     * Runs the commands that use forwarded ports. Nothing is forwarded here: each pod has its own port on the loopback address.
     */
    private void askFromOutside(List<String> commands) throws IOException {
        var outside = shell.in(keys);
        for (var i = 0; i < MOST - 1; i++) {
            outside.replace(
                    "127.0.0.1:908" + i,
                    "127.0.0.1:" + pods.layout("concord-" + i).httpPort());
        }
        assertThat(outside.run(commands)).contains("concord-0", "concord-1", "concord-2");
    }

    @Test
    void the_documented_manifests_install_a_cluster_without_helm() throws Exception {
        var founding = page.block("Install").stream()
                .filter(line -> line.startsWith("kubectl ") && !line.contains("rollout"))
                .toList();
        shell.run(founding);

        shell.run(page.block("Without Helm"));
        find(MOST - 1);

        assertThat(voters()).hasSize(MOST - 1);
        shell.run("bin/concord upgrade check --wait 4m");
    }

    private List<String> voters() throws IOException {
        var status = Client.json(shell.run("bin/concord status --output json"));
        return status.getJsonArray("members").stream()
                .map(member -> member.asJsonObject())
                .filter(member -> member.getBoolean("voter"))
                .map(member -> member.getString("id"))
                .toList();
    }

    /** Exports the variables of the command line, with the endpoints of this many pods. */
    private void find(int count) throws IOException {
        var endpoints = IntStream.range(0, count)
                .mapToObj(
                        i -> "https://127.0.0.1:" + pods.layout("concord-" + i).httpsPort())
                .toList();
        shell.run("export CONCORD_ENDPOINTS=" + String.join(",", endpoints) + " CONCORD_TOKEN_FILE="
                + keys.resolve("admin-token") + " CONCORD_CA_FILE=" + keys.resolve("ca.pem"));
    }

    private void helm(List<String> arguments) throws Exception {
        assertThat(arguments.subList(0, 3))
                .isIn(
                        List.of("install", "concord", "deploy/helm/concord"),
                        List.of("upgrade", "concord", "deploy/helm/concord"));
        assertThat(arguments).containsSequence("--namespace", "concord");
        if (arguments.get(0).equals("upgrade")) {
            assertThat(arguments).containsAnyOf("--reuse-values", "--reset-then-reuse-values");
        }
        pods.apply(
                keys.resolve("deploy/helm/concord"), options("--set", arguments), options("--set-string", arguments));
    }

    private void kubectl(List<String> arguments) throws Exception {
        var command = new ArrayList<>(arguments);
        command.removeAll(List.of("--namespace", "concord"));
        switch (String.join(" ", command.subList(0, Math.min(2, command.size())))) {
            case "create namespace", "wait --for=condition=Ready", "rollout status" -> pods.awaitReady();
            case "create secret" -> {
                var files = command.get(2).equals("tls")
                        ? Map.of("tls.crt", file(command, "--cert="), "tls.key", file(command, "--key="))
                        : files(command);
                pods.mount(command.get(3), files);
            }
            case "patch secret" -> {
                var data = Json.createReader(new StringReader(command.get(4)))
                        .readObject()
                        .getJsonObject("data");
                for (var name : data.keySet()) {
                    pods.add(command.get(2), name, Base64.getDecoder().decode(data.getString(name)));
                }
            }
            case "rollout restart" -> pods.restartAll();
            case "exec --stdin" ->
                inPod(command.get(2), arguments.subList(arguments.indexOf("--") + 1, arguments.size()));
            case "apply -k" -> kustomize(keys.resolve(command.get(2)));
            case "create configmap" -> pods.mount(command.get(2), files(command));
            case "delete persistentvolumeclaim" -> deleteVolumes(command);
            case "delete pod" -> pods.replace(command.get(2));
            case "patch persistentvolumeclaim" -> {
                assertThat(pods.address(command.get(2).replaceFirst("^data-", "")))
                        .isNotEmpty();
                assertThat(Client.json(command.get(4)).getJsonObject("spec")).containsKey("resources");
            }
            case "delete statefulset" -> {
                if (!command.contains("--cascade=orphan")) {
                    pods.scale(0);
                }
            }
            case "delete node" -> assertThat(command).containsExactly("delete", "node", "machine-of-concord-0");
            case "get --raw" -> assertThat(command.get(2)).isIn("/.well-known/openid-configuration", "/openid/v1/jwks");
            case "get configmap" -> assertThat(command).endsWith("--output", "yaml");
            case "describe pod", "logs concord-0" ->
                assertThat(pods.address("concord-0")).isNotEmpty();
            case "port-forward concord-0", "port-forward concord-1", "port-forward concord-2" ->
                assertThat(command.get(2)).endsWith(":9080");
            default -> throw new IllegalArgumentException("not known here: " + arguments);
        }
    }

    private void deleteVolumes(List<String> command) throws IOException {
        if (command.get(2).equals("--selector")) {
            assertThat(command.get(3)).isEqualTo("app.kubernetes.io/name=concord,app.kubernetes.io/instance=concord");
            pods.deleteVolumes();
        } else {
            pods.deleteVolume(command.get(2).replaceFirst("^data-", ""));
        }
    }

    /** Runs a command of the image here instead of in the pod. It reads the token from its file instead of standard input. */
    private void inPod(String pod, List<String> command) throws IOException {
        var line = pods.image().path("/opt/concord/bin/") + "/" + String.join(" ", command);
        new OperatorShell(keys, programs)
                .run(line.replace(
                                "127.0.0.1:9080",
                                "127.0.0.1:" + pods.layout(pod).httpPort())
                        .replace("/dev/stdin", keys.resolve("admin-token").toString()));
    }

    /** Applies a base, or an overlay with its base. Their patches replace values of the ConfigMap; those of the overlay win. */
    private void kustomize(Path directory) throws IOException, InterruptedException {
        var replaced = new LinkedHashMap<String, String>();
        var base = directory;
        if (Files.readString(directory.resolve("kustomization.yaml")).contains("- ../base")) {
            base = directory.resolve("../base");
            replaced.putAll(patches(base));
        }
        replaced.putAll(patches(directory));
        pods.apply(Files.readString(base.resolve("concord.yaml")), replaced);
    }

    private static Map<String, String> patches(Path directory) throws IOException {
        var replaced = new LinkedHashMap<String, String>();
        var overlay = document(directory.resolve("kustomization.yaml"));
        for (var patch : Pods.items(Pods.at(overlay, "patches"))) {
            var file = Pods.at(patch, "path");
            if (file != null) {
                var merged = document(directory.resolve(String.valueOf(file)));
                assertThat(Pods.at(merged, "kind")).isEqualTo("ConfigMap");
                ((Map<?, ?>) Objects.requireNonNull(Pods.at(merged, "data")))
                        .forEach((name, value) -> replaced.put(String.valueOf(name), String.valueOf(value)));
            } else {
                assertThat(Pods.at(patch, "target")).isEqualTo(Map.of("kind", "ConfigMap", "name", "concord"));
                for (var operation : Pods.items(
                        Pods.documents(String.valueOf(Pods.at(patch, "patch"))).get(0))) {
                    assertThat(Pods.at(operation, "op")).isEqualTo("replace");
                    replaced.put(
                            String.valueOf(Pods.at(operation, "path")).replace("/data/", ""),
                            String.valueOf(Pods.at(operation, "value")));
                }
            }
        }
        return replaced;
    }

    private static Object document(Path file) throws IOException {
        return Pods.documents(Files.readString(file)).get(0);
    }

    /** Returns the files of the {@code --from-file} options by their names in Kubernetes: the given name or that of the file. */
    private Map<String, Path> files(List<String> arguments) {
        var files = new LinkedHashMap<String, Path>();
        for (var argument : arguments) {
            if (argument.startsWith("--from-file=")) {
                var source = argument.substring("--from-file=".length()).split("=", 2);
                var file = keys.resolve(source[source.length - 1]);
                files.put(source.length == 2 ? source[0] : file.getFileName().toString(), file);
            }
        }
        return files;
    }

    private Path file(List<String> arguments, String option) {
        return arguments.stream()
                .filter(argument -> argument.startsWith(option))
                .map(argument -> keys.resolve(argument.substring(option.length())))
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, String> options(String option, List<String> arguments) {
        var options = new LinkedHashMap<String, String>();
        for (var i = 1; i < arguments.size(); i++) {
            var pair = SET.matcher(arguments.get(i));
            if (arguments.get(i - 1).equals(option) && pair.matches()) {
                options.put(pair.group(1), pair.group(2));
            }
        }
        return options;
    }
}
