package io.concord.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs the commands of the page on containers. Closing removes all containers and volumes. */
final class ContainerOperator implements AutoCloseable {
    final Runbook page = Runbook.of("docs/operations/containers.md");
    final Path directory;
    final OperatorShell shell;
    private final Podman podman;

    /** Works in a new directory, whose {@code bin} is that of the archive. */
    ContainerOperator(Podman podman) throws IOException {
        this.podman = podman;
        directory = Files.createTempDirectory(podman.machine().directory(), "operator");
        Files.createSymbolicLink(directory.resolve("bin"), Runbook.file("deploy/target/concord/bin"));
        try (var none = new StandIns(directory.resolve("programs"))) {
            // Later releases of Podman pass this command on to docker-compose.
            shell = new OperatorShell(directory, none).on(podman.machine()).replace("podman compose", "docker-compose");
        }
        // A busy machine can take longer than the default of ten seconds.
        for (var command : List.of("token create", "status", "put", "get")) {
            shell.replace("concord " + command, "concord " + command + " --timeout 60s");
        }
    }

    /** Runs the only block below a heading, and returns what its last command printed. */
    String follow(String heading) throws IOException {
        return shell.run(page.block(heading));
    }

    @Override
    public void close() throws IOException {
        podman.removeAll();
    }
}
