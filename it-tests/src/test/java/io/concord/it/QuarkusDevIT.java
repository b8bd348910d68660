package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.layout.FreePorts;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests in {@code src/quarkus-dev} get their server from the Dev Service. */
@Tag("long")
@BesideSharedCluster
class QuarkusDevIT {
    @Test
    void tests_and_dev_mode_need_no_cluster(@TempDir Path directory) throws Exception {
        var log = QuarkusShops.project("quarkus-dev", directory)
                .build("test", "-Dquarkus.http.port=" + new FreePorts().cluster());

        assertThat(log).contains("Tests run: 5, Failures: 0, Errors: 0, Skipped: 0");
    }
}
