package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** Podman on an {@link IsolatedMachine}, with a storage of its own. It uses no registry. */
final class Podman implements AutoCloseable {
    /** The name that {@link #buildImage} gives to Concord's image. Its other name is {@code concord}. */
    static final String IMAGE = "localhost/concord:0.1.0-SNAPSHOT";

    /** A minimal system with bash and the Java of the tests. */
    static final String BASE_IMAGE = "localhost/java";

    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String SOCKET = "/run/podman.sock";
    private static final Path FILES = Runbook.file("it-tests/src/podman");

    /** Replaces the timers of systemd. It checks only nodes that are ready, so a slow start on a busy machine is no failure. */
    private static final String HEALTH_TIMER = """
            while sleep 2; do
                for id in $(podman ps --quiet --filter health=starting); do
                    podman exec "$id" /opt/concord/bin/healthcheck ready || break
                    podman healthcheck run "$id"
                done
            done
            """;

    private final IsolatedMachine machine;
    private final Path storage;

    /** Starts a machine whose Podman has only {@link #BASE_IMAGE}. */
    Podman(Path directory) throws IOException {
        this(directory, "");
    }

    /** @param packages further packages of the base image, separated by commas */
    Podman(Path directory, String packages) throws IOException {
        machine = new IsolatedMachine(directory);
        storage = directory.resolve("podman-storage");
        var storageSettings = Files.writeString(directory.resolve("storage.conf"), """
                [storage]
                driver = "overlay"
                graphroot = '%s'
                runroot = "/run/containers/storage"
                """.formatted(storage));
        machine.export("CONTAINERS_CONF", FILES.resolve("containers.conf").toString());
        machine.export("CONTAINERS_STORAGE_CONF", storageSettings.toString());
        machine.export("DOCKER_HOST", "unix://" + SOCKET);
        run(
                "import",
                "--change=ENV JAVA_HOME=/opt/java",
                "--change=ENV PATH=/opt/java/bin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
                // Many servers share few processors, and none runs long enough for the optimizing compiler.
                "--change=ENV JVM_ARGS=-XX:TieredStopAtLevel=1",
                baseFiles(packages).toString(),
                BASE_IMAGE);
    }

    /** Returns the files of the base image. The first call in a checkout downloads them. */
    private static synchronized Path baseFiles(String packages) throws IOException {
        var file = Path.of("target", "base-image-" + Runtime.version().feature() + packages + ".tar")
                .toAbsolutePath();
        if (!Files.exists(file)) {
            var script = new ProcessBuilder(
                    FILES.resolve("make-base").toString(), System.getProperty("java.home"), file.toString(), packages);
            var ended = Shell.Running.start("make-base", script).await(TIMEOUT);
            assertThat(ended.exitCode()).as("%s%s", ended.out(), ended.err()).isZero();
        }
        return file;
    }

    IsolatedMachine machine() {
        return machine;
    }

    /** Builds {@link #IMAGE} from the release archive, with the command of the manual and {@link #BASE_IMAGE}. */
    void buildImage() throws IOException {
        var options = "--build-context archive=deploy/target/concord --pull=never --network=none --layers=false"
                + " --build-arg RUNTIME_IMAGE=" + BASE_IMAGE;
        var command = Runbook.of("docs/operations/containers.md")
                .block("The image")
                .get(0)
                .replace("podman build", "podman build " + options);
        machine.run("env", "--chdir=" + Runbook.HOME, "sh", "-c", command);
    }

    /** Starts the service with which {@code docker-compose} reaches this Podman, and the health checks for {@code up --wait}. */
    void startService() throws IOException {
        machine.start("sh", "-c", HEALTH_TIMER);
        machine.start("podman", "system", "service", "--time=0", "unix://" + SOCKET);
        await().atMost(TIMEOUT).until(() -> machine.tryOut("test", "-S", SOCKET).exitCode() == 0);
    }

    /** Runs a command of Podman that must not fail, and returns its standard output. */
    String run(String... arguments) throws IOException {
        return machine.run(command(arguments));
    }

    /** Runs a command of Podman, which may fail. */
    Shell.Ended tryOut(String... arguments) throws IOException {
        return machine.tryOut(command(arguments));
    }

    /** Returns the standard output of a container, followed by its standard error. */
    String logs(String container) throws IOException {
        var ended = tryOut("logs", container);
        return ended.out() + ended.err();
    }

    /** Returns a fact about a container, such as {@code .State.ExitCode}. */
    String inspect(String container, String field) throws IOException {
        return run("container", "inspect", "--format={{" + field + "}}", container)
                .strip();
    }

    /** Waits until the node in a container serves requests. Fails with the container's log if it ends or takes too long. */
    void awaitReady(String container) {
        await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            if (tryOut("exec", container, "/opt/concord/bin/healthcheck", "ready")
                            .exitCode()
                    != 0) {
                var failure = container + " is not ready:\n" + logs(container);
                if (!inspect(container, ".State.Running").equals("true")) {
                    throw new IllegalStateException(failure);
                }
                throw new AssertionError(failure);
            }
        });
    }

    /** Removes all containers and volumes. The log of each container stays in the machine's directory. */
    void removeAll() throws IOException {
        for (var name : run("ps", "--all", "--format={{.Names}}").lines().toList()) {
            Files.writeString(machine.directory().resolve(name + ".log"), logs(name));
        }
        run("pod", "rm", "--all", "--force", "--time=0");
        run("rm", "--all", "--force", "--time=0");
        run("volume", "rm", "--all");
    }

    @Override
    public void close() throws IOException {
        try (machine) {
            removeAll();
        }
        Clusters.delete(storage);
    }

    private static String[] command(String... arguments) {
        return Stream.concat(Stream.of("podman"), Stream.of(arguments)).toArray(String[]::new);
    }
}
