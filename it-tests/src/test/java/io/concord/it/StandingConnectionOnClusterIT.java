package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import io.concord.jcache.api.RefusedException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests standing connections with a provider's tokens, metrics and several members. Runs late, because it kills a node. */
@Order(Integer.MAX_VALUE)
@ExtendWith(SharedCluster.class)
class StandingConnectionOnClusterIT extends StandingClients {
    /** Longer than the time after which the server closes a connection that is silent during a request. */
    private static final Duration SILENCE = Duration.ofSeconds(45);

    private final LocalCluster cluster;

    StandingConnectionOnClusterIT(LocalCluster cluster) {
        super(Host.of(cluster));
        this.cluster = cluster;
    }

    @Test
    void a_revoked_token_is_refused_at_once() throws IOException {
        var claims = cluster.tokens()
                .claims("mallory", TokenGroup.WRITER, Duration.ofHours(1))
                .with("jti", "standing");
        try (var client = connected("n1", token(cluster.tokens().sign(claims)))) {
            var revoked = SharedCluster.client(cluster, "n3", TokenGroup.ADMIN)
                    .sendJson("POST", "/v1/tokens/revocations", "{\"tokenId\": \"standing\"}");
            assertThat(revoked.statusCode()).isEqualTo(201);

            assertThatThrownBy(() -> increment(client))
                    .hasCauseInstanceOf(RefusedException.class)
                    .hasMessageContaining("revoked");
        }
    }

    @Test
    void a_new_token_of_the_provider_opens_a_new_connection() throws IOException {
        var file = minted("alice");
        try (var client = connected("n1", file)) {
            var handshakes = handshakes("n1");

            Files.writeString(file, cluster.tokens().mint("bob", TokenGroup.WRITER, Duration.ofHours(1)));

            await().atMost(TIMEOUT).until(() -> author(client).equals("bob"));
            await().atMost(TIMEOUT).until(() -> {
                assertThat(author(client)).isEqualTo("bob");
                return handshakes("n1") > handshakes;
            });
        }
    }

    @Test
    void after_a_node_was_killed_the_next_one_is_used_and_no_write_is_applied_twice() throws IOException {
        var all = List.of("n1", "n2", "n3");
        var leader = Clusters.leader(cluster, all, TIMEOUT);
        var others = all.stream().filter(id -> !id.equals(leader)).toList();
        try (var client = connected(leader, settings(all, minted("alice"), true))) {
            var before = increment(client);

            cluster.kill(leader);

            for (int i = 1; i <= 200; i++) {
                assertThat(increment(client)).isEqualTo(before + i);
            }
            await().atMost(TIMEOUT).until(() -> {
                increment(client);
                return standing(others.get(0)) + standing(others.get(1)) > 0;
            });
        }
    }

    @Test
    @Tag("long")
    void an_idle_connection_stays_open() throws IOException {
        try (var client = connected("n1", minted("alice"))) {
            var handshakes = handshakes("n1");

            await().during(SILENCE).atMost(SILENCE.plus(TIMEOUT)).until(() -> standing("n1") > 0);

            increment(client);
            assertThat(handshakes("n1")).isEqualTo(handshakes);
        }
    }

    @Override
    URI endpoint(String node) {
        return cluster.endpoint(node);
    }

    @Override
    double handshakes(String node) throws IOException {
        return scrape(node).samples("concord_requests_total").stream()
                .filter(sample -> "connect".equals(sample.labels().get("operation"))
                        && "ok".equals(sample.labels().get("result")))
                .mapToDouble(Scrape.Sample::value)
                .sum();
    }

    private double standing(String node) throws IOException {
        return scrape(node).samples("concord_connections").get(0).value();
    }

    private Scrape scrape(String node) throws IOException {
        var scrape = new Scrape();
        scrape.add(Client.text(
                SharedCluster.client(cluster, node, TokenGroup.READER).send("GET", "/metrics", null)));
        return scrape;
    }
}
