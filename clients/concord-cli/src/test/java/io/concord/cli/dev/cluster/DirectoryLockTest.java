package io.concord.cli.dev.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cli.dev.layout.ClusterDirectory;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {
    @Test
    void a_second_start_is_refused_until_the_first_has_ended(@TempDir Path temporary) {
        var directory = new ClusterDirectory(temporary);
        directory.prepare();
        try (var lock = DirectoryLock.take(directory)) {
            assertThat(lock).isNotNull();
            assertThatThrownBy(() -> DirectoryLock.take(directory))
                    .hasMessageContaining("already running or starting")
                    .hasMessageContaining("pid " + ProcessHandle.current().pid())
                    .hasMessageContaining("concord dev stop");
        }
        DirectoryLock.take(directory).close();
    }
}
