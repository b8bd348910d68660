package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * Runs the pods of {@link Kubernetes} as containers of Podman, and reports their status. It stands in for a kubelet, which would
 * change kernel settings of the whole machine. A pod stays pending while its image or a volume is missing. No container is
 * restarted, and a pod that was ready once stays ready.
 *
 * <p>Each container gets a new address. The HTTPS port of member N is also at {@code 127.0.0.1:944N}.
 */
final class PodRunner implements AutoCloseable {
    /** A {@code kubectl} for the first directory of the PATH. It passes the commands that need a kubelet to Podman. */
    static final String KUBECTL = """
            #!/bin/sh
            case "$3 $4" in
                'exec --stdin') pod=$5; shift 6; exec podman exec --interactive "$pod" "$@" ;;
                exec\\ *) pod=$4; shift 5; exec podman exec "$pod" "$@" ;;
                logs\\ *) exec podman logs "$4" ;;
            esac
            PATH=${PATH#*:}
            exec kubectl "$@"
            """;

    private static final String SUBNET = "10.201.0.";

    private final Kubernetes kubernetes;
    private final Podman podman;
    private final Path directory;
    /** The address of each container, by the uid of its pod. */
    private final Map<String, String> addresses = new HashMap<>();

    private final FutureTask<Boolean> loop = new FutureTask<>(this::run);
    private final CountDownLatch closed = new CountDownLatch(1);
    private int lastHost = 1;

    PodRunner(Kubernetes kubernetes, Podman podman) throws IOException {
        this.kubernetes = kubernetes;
        this.podman = podman;
        directory = podman.machine().directory();
        podman.run("network", "create", "--subnet=" + SUBNET + "0/24", "pods");
        new Thread(loop, "pod-runner").start();
    }

    private boolean run() throws IOException, InterruptedException {
        while (!closed.await(1, TimeUnit.SECONDS)) {
            var objects = kubernetes.objects("pods,secrets,configmaps,persistentvolumeclaims");
            for (var object : objects.entrySet()) {
                if (object.getKey().startsWith("Pod/")) {
                    advance(new PodContainer(object.getValue(), objects, directory.resolve("volumes")));
                }
            }
        }
        return true;
    }

    private void advance(PodContainer container) throws IOException {
        var address = addresses.get(container.uid());
        if (container.pod().path("metadata").has("deletionTimestamp")) {
            if (addresses.remove(container.uid()) != null) {
                remove(container);
            }
        } else if (container.hasVolumes()) {
            container.writeVolumes(kubernetes);
            if (address != null) {
                probe(container, address);
            } else if (podman.tryOut("image", "exists", container.image()).exitCode() == 0 && bind(container)) {
                start(container);
            }
        }
    }

    /** Returns false if the pod is gone. Otherwise Kubernetes now keeps the pod and its claims until {@link #remove}. */
    private boolean bind(PodContainer container) throws IOException {
        var binding = kubernetes.manifest("""
                apiVersion: v1
                kind: Binding
                metadata: {name: %s, uid: %s}
                target: {name: podman}
                """.formatted(container.name(), container.uid()));
        return kubernetes.tryOut("create", "--validate=false", binding).exitCode() == 0;
    }

    private void start(PodContainer container) throws IOException {
        lastHost++;
        var address = SUBNET + lastHost;
        var command = new ArrayList<>(List.of("run", "--detach", "--replace", "--pull=never", "--network=pods"));
        var spec = container.pod().path("spec");
        if (spec.has("subdomain")) {
            var service = spec.path("subdomain").asString() + "." + Kubernetes.NAMESPACE + ".svc";
            command.add("--network-alias=" + service + ".cluster.local");
            command.add("--network-alias=" + container.name() + "." + service);
            command.add("--publish=127.0.0.1:944" + container.name().replaceAll(".*-", "") + ":9443");
        }
        command.addAll(container.arguments(address));
        podman.run(command.toArray(String[]::new));
        addresses.put(container.uid(), address);
        report(container, "{phase: Running, podIP: " + address + "}");
    }

    private void probe(PodContainer container, String address) throws IOException {
        var status = container.pod().path("status");
        if (!status.path("phase").asString().equals("Running")
                || status.findValuesAsString("type").contains("Ready")) {
            return;
        }
        var path = container.container().at("/readinessProbe/httpGet/path");
        if (path.isMissingNode()) {
            if (podman.inspect(container.name(), ".State.Running").equals("false")) {
                var succeeded =
                        podman.inspect(container.name(), ".State.ExitCode").equals("0");
                report(container, succeeded ? "{phase: Succeeded}" : "{phase: Failed}");
            }
        } else if (answers("https://" + address + ":9443" + path.asString())) {
            report(
                    container,
                    "{conditions: [{type: Ready, status: 'True', lastTransitionTime: '" + Instant.now() + "'}]}");
        }
    }

    /** Like a kubelet, this probe does not check the certificate. */
    private boolean answers(String url) throws IOException {
        return podman.machine()
                        .tryOut("curl", "--insecure", "--fail", "--max-time", "5", url)
                        .exitCode()
                == 0;
    }

    private void report(PodContainer container, String status) throws IOException {
        kubernetes.kubectl("patch", "pod", container.name(), "--subresource=status", "--patch=status: " + status);
    }

    private void remove(PodContainer container) throws IOException {
        podman.run("stop", container.name());
        Files.writeString(
                directory.resolve(container.name() + "-" + container.uid() + ".log"), podman.logs(container.name()));
        podman.run("rm", container.name());
        kubernetes.kubectl("delete", "pod", container.name(), "--force", "--wait=false", "--ignore-not-found");
    }

    /** Stops following the pods. Fails if a pod could not be run. */
    @Override
    public void close() {
        closed.countDown();
        assertThat(loop).succeedsWithin(Duration.ofMinutes(6));
    }
}
