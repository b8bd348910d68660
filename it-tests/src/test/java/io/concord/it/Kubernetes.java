package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The real API server and controllers of Kubernetes, which end with their machine. Pods stay pending without a {@link PodRunner}. */
final class Kubernetes {
    static final String ADDRESS = "10.200.0.1";
    static final String PORT = "6443";
    static final String NAMESPACE = "concord";

    private static final JsonMapper JSON = new JsonMapper();

    private final IsolatedMachine machine;

    Kubernetes(IsolatedMachine machine) throws IOException {
        this.machine = machine;
        machine.export("KUBECONFIG", "/run/kubernetes/config");
        machine.export("KUBECACHEDIR", "/run/kubernetes/cache");
        var script = machine.start(
                Runbook.file("it-tests/src/kubernetes/control-plane").toString(), ADDRESS, PORT);
        patiently().until(() -> {
            assertThat(script.process().isAlive())
                    .as(Files.readString(script.err()))
                    .isTrue();
            return Files.exists(machine.directory().resolve("kube-controller-manager.log"));
        });
    }

    /** Awaits a condition whose check starts a program. */
    static ConditionFactory patiently() {
        return await().atMost(Duration.ofMinutes(6)).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }

    /** Runs a command in {@link #NAMESPACE} that must not fail, and returns its output. */
    String kubectl(String... arguments) throws IOException {
        return machine.run(command(arguments));
    }

    /** Runs a command in {@link #NAMESPACE}, which may fail. */
    Shell.Ended tryOut(String... arguments) throws IOException {
        return machine.tryOut(command(arguments));
    }

    /** Returns the objects of kinds such as {@code pods,secrets}, by names such as {@code Pod/concord-0}. */
    Map<String, JsonNode> objects(String kinds) throws IOException {
        var objects = new TreeMap<String, JsonNode>();
        for (var object : JSON.readTree(kubectl("get", kinds, "--output=json")).path("items")) {
            objects.put(
                    object.path("kind").asString() + "/"
                            + object.at("/metadata/name").asString(),
                    object);
        }
        return objects;
    }

    /** Returns a file of a Secret. */
    String secret(String name, String file) throws IOException {
        return kubectl("get", "secret", name, "--template={{index .data \"" + file + "\" | base64decode}}");
    }

    /** Writes a manifest, and returns the option that passes it to kubectl. */
    String manifest(String yaml) throws IOException {
        return "--filename=" + Files.writeString(Files.createTempFile(machine.directory(), "manifest", ".yaml"), yaml);
    }

    /** Evicts a pod as a drain does, and returns the answer. Fails if a PodDisruptionBudget forbids it. */
    String evict(String pod) throws IOException {
        var eviction = Map.of("apiVersion", "policy/v1", "kind", "Eviction", "metadata", Map.of("name", pod));
        var path = "/api/v1/namespaces/" + NAMESPACE + "/pods/" + pod + "/eviction";
        return kubectl("create", "--raw=" + path, manifest(JSON.writeValueAsString(eviction)));
    }

    void deleteNamespace() throws IOException {
        kubectl("delete", "namespace", NAMESPACE, "--ignore-not-found");
    }

    private static String[] command(String... arguments) {
        return Stream.concat(Stream.of("kubectl", "--namespace", NAMESPACE), Stream.of(arguments))
                .toArray(String[]::new);
    }
}
