package io.concord.it;

import static io.concord.it.ReleasedData.NODE;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that an application can move from an embedded store on disk to a node on Open Liberty. */
@Tag("long")
class EmbeddedDataIT {
    private static final String NAME = "embedded-data";

    @Test
    void open_liberty_serves_the_entries_locks_and_tokens_that_the_embedded_server_wrote() throws IOException {
        var directory = Clusters.emptied("embedded-directory");
        String token;
        String fence;
        List<String> entries;
        try (var host = EmbeddedHost.start(
                EmbeddedConcord.builder().directory(directory).setting("concord.cluster.name", NAME))) {
            var alice = host.client(TokenGroup.ADMIN);
            alice.put("in/snapshot", "one");
            assertThat(alice.post("/v1/cluster/snapshot").statusCode()).isEqualTo(200);
            alice.send("PUT", "/v1/kv/in/log?ttl=1d&tag=shop", new byte[] {2});
            fence = Client.json(alice.post("/v1/locks/report?ttl=1h")).getString("fence");
            token = host.token(TokenGroup.WRITER);
            entries = ReleasedData.list(host.store().connect());
        }
        var options = Clusters.OPTIONS
                .withEnvironment("CONCORD_DATA_DIR", directory.toString())
                .withEnvironment(
                        "CONCORD_TOKENS_SECRET_FILE",
                        directory.resolve("tokens.secret").toString());

        try (var cluster = Clusters.of(1, NAME, options)) {
            cluster.startAllAndAwaitReady(Clusters.START_TIMEOUT);

            try (var concord = ReleasedData.client(cluster, "bob").connect()) {
                assertThat(ReleasedData.list(concord)).hasSize(3).isEqualTo(entries);
                assertThat(concord.locks().tryAcquire("report")).isEmpty();
            }
            var alice = new Client(cluster.endpoint(NODE), token);
            assertThat(alice.put("report", "done", "Concord-Fence", fence).statusCode())
                    .isEqualTo(201);
        }
    }
}
