package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.layout.FreePorts;
import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tests of one application with Spring Cloud Consul and with Concord. Needs {@code consul} on the {@code PATH}. */
@Tag("long")
@BesideSharedCluster
class ConsulIT {
    private static final Path PROJECT = Clusters.projectHome().resolve("it-tests/src/consul");
    private static final List<String> MODULES =
            List.of("concord-client", "concord-spring-boot-autoconfigure", "concord-spring-cloud");

    @Test
    void the_application_works_with_concord(@TempDir Path directory) throws Exception {
        try (var store = EmbeddedConcord.start()) {
            test("concord", URI.create(store.endpoint()).getPort(), store.token(), directory);
        }
    }

    @Test
    void the_application_works_with_consul(@TempDir Path directory) throws Exception {
        int port = new FreePorts().http();
        var settings = """
                disable_update_check = true
                ports { http = %d, server = %d, serf_lan = %d, serf_wan = -1, dns = -1, grpc = -1 }""".formatted(port, new FreePorts().http(), new FreePorts().http());
        var log = directory.resolve("consul.log");
        var consul = new ProcessBuilder("consul", "agent", "-dev", "-bind", "127.0.0.1", "-hcl", settings)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(Files.readString(log)).contains("Synced node info"));

            test("consul", port, "unused", directory);
        } finally {
            consul.destroyForcibly().waitFor();
        }
    }

    private static void test(String store, int port, String token, Path directory) throws Exception {
        var log = OutsideProject.copy(PROJECT, MODULES, directory)
                .build(
                        "-P" + store,
                        "-Dspring.profiles.active=" + store,
                        "-Dstore.port=" + port,
                        "-Dstore.token=" + token,
                        "test");

        assertThat(log).contains("Tests run: 3, Failures: 0, Errors: 0");
    }
}
