package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the {@link OpenApiContract} on Open Liberty, with the document that the cluster serves. */
@ExtendWith(SharedCluster.class)
class OpenApiIT extends OpenApiContract {
    /** The member that the examples remove. Requests must not go to it. */
    private static final String REMOVED = "n2";

    private final LocalCluster cluster;

    OpenApiIT(LocalCluster cluster) {

        this.cluster = cluster;
    }

    @Test
    void the_served_document_equals_the_file_and_the_container_finds_it_valid() throws IOException {
        for (var node : cluster.layout().nodes()) {
            assertThat(served(node.id()).root())
                    .isEqualTo(OpenApiDocument.ofYaml(OpenApiDocument.text()).root());
            assertThat(Files.readString(cluster.files(node.id()).consoleLog()))
                    .doesNotContain("CWWKO1650E", "CWWKO1651W");
        }
    }

    private OpenApiDocument served(String nodeId) throws IOException {
        var response =
                new Client(cluster.endpoint(nodeId), null).send("GET", "/openapi", null, "Accept", "application/json");
        assertThat(response.statusCode()).isEqualTo(200);
        return OpenApiDocument.ofJson(Client.text(response));
    }

    @Override
    List<OpenApiOperation> operations() throws IOException {
        return served("n1").operations();
    }

    @Override
    URI endpoint() {
        return cluster.endpoint("n1");
    }

    @Override
    String token(TokenGroup group) {
        return SharedCluster.token(cluster, group);
    }

    @Override
    Client client(OpenApiOperation operation, @Nullable String token) {
        var asked = cluster.layout().node(leader());
        return operation.isHttpsOnly()
                ? Client.overHttps(asked.httpsPort(), token)
                : new Client(asked.endpoint(), token);
    }

    /**
     * Returns the leader, which accepts every operation. If the leader is the member that the examples remove, it hands over
     * first.
     */
    private String leader() {
        return await().pollDelay(Duration.ZERO)
                .atMost(TIMEOUT)
                .until(
                        () -> {
                            var admin = SharedCluster.client(cluster, "n1", TokenGroup.ADMIN);
                            var leader = admin.status().getString("leader", REMOVED);
                            if (leader.equals(REMOVED)) {
                                SharedCluster.client(cluster, REMOVED, TokenGroup.ADMIN)
                                        .send("POST", "/v1/cluster/hand-over", null);
                            }
                            return leader;
                        },
                        leader -> !leader.equals(REMOVED));
    }
}
