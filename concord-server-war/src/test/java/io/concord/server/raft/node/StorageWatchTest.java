package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.raft.consensus.Entry;
import io.concord.raft.storage.DurableStorage;
import io.concord.raft.storage.FileDisk;
import io.concord.server.raft.member.FailStop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StorageWatchTest {
    @ParameterizedTest
    @ValueSource(strings = {"directory", "copy", "log"})
    void a_node_stops_when_its_files_vanish(String loss, @TempDir Path data) throws IOException {
        var failStop = new FailStop(() -> {});
        var raft = data.resolve("raft");
        var storage = open(raft);
        try (storage) {
            var watch = StorageWatch.of(data, storage::logBytes, failStop).orElseThrow();
            IntStream.range(0, 5).forEach(second -> watch.look());
            assertThat(failStop.reason()).isEmpty();

            if (loss.equals("log")) {
                storage.append(List.of(new Entry(1, 1, 0, Entry.Kind.COMMAND, new byte[1])));
                storage.sync();
                try (var segments = Files.newDirectoryStream(raft, "log-*")) {
                    for (var segment : segments) {
                        Files.delete(segment);
                    }
                }
            } else {
                Files.move(raft, data.resolve("gone"));
            }
            if (loss.equals("copy")) {
                open(data.resolve("other")).close();
                Files.move(data.resolve("other"), raft);
            }
            IntStream.range(0, 5).forEach(second -> watch.look());

            assertThat(failStop.reason()).get().asString().contains("has vanished");
        }
    }

    private static DurableStorage open(Path directory) throws IOException {
        return DurableStorage.open(
                new FileDisk(directory),
                new DurableStorage.Origin("n1", UUID.randomUUID(), true),
                DurableStorage.Options.DEFAULT);
    }
}
