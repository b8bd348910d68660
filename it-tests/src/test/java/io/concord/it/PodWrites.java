package io.concord.it;

import static io.concord.it.Kubernetes.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Keeps writing new keys to the members of a {@link PodRunner}, with the files of the manual's "Connect an application". */
final class PodWrites implements AutoCloseable {
    private final Path running;
    private final Shell.Running script;

    /** Returns after the first write. */
    PodWrites(IsolatedMachine machine) throws IOException {
        running = Files.createTempFile(machine.directory(), "writes", ".running");
        script =
                machine.start(Runbook.file("it-tests/src/kubernetes/write-keys").toString(), running.toString());
        awaitWrite();
    }

    /** Stops after one more write, and returns the acknowledged keys. Fails if the cluster has had an outage. */
    List<String> finish() throws IOException {
        awaitWrite();
        close();
        var ended = script.await();
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        return ended.out().lines().toList();
    }

    private void awaitWrite() throws IOException {
        var before = Files.size(script.out());
        patiently()
                .until(() ->
                        Files.size(script.out()) > before || !script.process().isAlive());
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(running);
    }
}
