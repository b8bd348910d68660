package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the warm-up of a real node. Only a real server shows that JAX-RS and CDI give its requests the scratch store. The node is
 * not shared, because the test needs a store and metrics that no other request has touched.
 */
@Tag("long")
@BesideSharedCluster
class WarmUpIT {
    @Test
    void a_node_is_ready_after_its_warm_up_which_leaves_no_trace() throws Exception {
        var audit = Clusters.emptied("warm-up-audit").resolve("audit.jsonl");
        var options = Clusters.OPTIONS
                .withEnvironment("CONCORD_HEALTH_WARM_UP_MILLIS_MAX", "200000")
                .withEnvironment("CONCORD_AUDIT_FILE", audit.toString())
                .withEnvironment("CONCORD_AUDIT_EVENTS", "admin,writes,reads")
                // These limits would end the warm-up if they applied to it.
                .withEnvironment("CONCORD_LIMITS_REQUESTS_PER_SECOND", "5")
                .withEnvironment("CONCORD_LIMITS_VALUE_BYTES_MAX", "10");
        try (var cluster = Clusters.of(1, "warm-up", options)) {
            cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);
            var writer = SharedCluster.client(cluster, "n1", TokenGroup.WRITER);

            var metrics = Client.text(writer.send("GET", "/metrics", null));
            var first = writer.put("greeting", "hello");

            assertThat(metrics).contains("concord_store_entries").doesNotContain("concord_requests_total");
            assertThat(Client.revision(first)).isOne();
            assertThat(writer.get("warm-up").statusCode()).isEqualTo(404);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Files.readString(audit).contains("greeting"));
            assertThat(Files.readString(audit)).doesNotContain("\"subject\":\"warm-up\"");
            assertThat(Files.readString(cluster.files("n1").logs().resolve("messages.log")))
                    .contains("for 1000 of 1000 requests");
        }
    }
}
