package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.core.format.FormatVersions;
import io.concord.server.config.ConfigReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootstrapFileTest {
    private final Path directory;
    private final Path file;

    BootstrapFileTest(@TempDir Path directory) {
        this.directory = directory;
        this.file = directory.resolve("bootstrap");
    }

    @Test
    void the_file_makes_only_the_first_disk_a_founder() throws IOException {
        Files.createFile(file);

        assertThat(startsAsFounder("first")).isTrue();
        assertThat(file).doesNotExist();
        assertThat(startsAsFounder("first")).isTrue();
        assertThat(startsAsFounder("second")).isFalse();
    }

    @Test
    void a_node_with_data_deletes_a_file_that_has_returned() throws IOException {
        startsAsFounder("first");
        Files.createFile(file);

        assertThat(startsAsFounder("first")).isFalse();
        assertThat(file).doesNotExist();
    }

    @Test
    void a_link_is_refused_because_its_target_would_stay() throws IOException {
        Files.createSymbolicLink(file, Files.createFile(directory.resolve("target")));

        assertThatThrownBy(() -> startsAsFounder("first")).hasMessageContaining("it must be a regular file");
    }

    private boolean startsAsFounder(String disk) {
        var config = ConfigReader.readEmbedded(Map.of(
                "concord.node.id", "n1",
                "concord.cluster.members", "n1=127.0.0.1:7800",
                "concord.auth.enabled", "false",
                "concord.cluster.bootstrap-file", file.toString(),
                "concord.data.dir", directory.resolve(disk).toString()));
        try (var storage = DataDirectory.open(config, FormatVersions.CURRENT, nanos -> {})) {
            return storage.identity().founder();
        }
    }
}
