package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.embedded.EmbeddedConcord;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs concord-cdi on Helidon MP, which has Jersey. */
@Tag("long")
@BesideSharedCluster
class HelidonIT {
    @Test
    void futures_responses_health_and_metrics_work(@TempDir Path directory) throws Exception {
        var project = OutsideProject.copy(Path.of("src/helidon"), List.of("concord-client", "concord-cdi"), directory);
        project.build("compile", "dependency:copy-dependencies");
        var target = project.home().resolve("target");
        var classes = target.resolve("classes") + File.pathSeparator + target.resolve("dependency") + "/*";

        try (var store = EmbeddedConcord.start();
                var shop = WebProcess.start(
                        Clusters.emptied("helidon"),
                        store,
                        "server.port",
                        List.of("-cp", classes, "io.helidon.microprofile.cdi.Main"))) {
            shop.awaitAnswer("health/ready");

            await().untilAsserted(() -> assertThat(shop.get("api/futures")).isEqualTo("[failed, old, old, new]"));
            assertThat(Stream.generate(() -> shop.get("api/response")).limit(3)).containsOnly("hello");
            assertThat(shop.log()).content().contains("Jersey can send a Response only once");
            assertThat(shop.get("health/ready")).contains("concord");
            assertThat(shop.get("metrics/application")).contains("cache_hits");
        }
    }
}
