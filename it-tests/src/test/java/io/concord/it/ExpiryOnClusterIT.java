package io.concord.it;

import static io.concord.it.ExpiryIT.expires;
import static io.concord.it.ExpiryIT.grant;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.cluster.LocalCluster;
import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests that an entry expires on all nodes at once and never early, also when the leader dies. */
@ExtendWith(SharedCluster.class)
class ExpiryOnClusterIT {
    private static final List<String> ALL = List.of("n1", "n2", "n3");

    /** Time to wait for entries that expire after a few seconds; long enough for a busy machine. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final byte[] VALUE = {1};

    private final LocalCluster cluster;
    private final Client n1;
    private final Client n2;
    private final Client n3;

    ExpiryOnClusterIT(LocalCluster cluster) {
        this.cluster = cluster;
        n1 = SharedCluster.client(cluster, "n1", TokenGroup.WRITER);
        n2 = SharedCluster.client(cluster, "n2", TokenGroup.WRITER);
        n3 = SharedCluster.client(cluster, "n3", TokenGroup.WRITER);
    }

    @Test
    void an_entry_expires_on_all_nodes_at_once_and_never_early() throws IOException {
        var sent = System.nanoTime();
        assertThat(n1.send("PUT", "/v1/kv/expiry/short?ttl=1500ms", VALUE).statusCode())
                .isEqualTo(201);

        awaitGone("expiry/short", List.of(n3, n1, n2));

        assertThat(Duration.ofNanos(System.nanoTime() - sent)).isGreaterThanOrEqualTo(Duration.ofMillis(1500));
    }

    @Tag("long")
    @Test
    void deadlines_hold_when_the_leader_is_killed() throws IOException {
        var leader = Clusters.leader(cluster, ALL, TIMEOUT);
        var others = ALL.stream()
                .filter(id -> !id.equals(leader))
                .map(id -> SharedCluster.client(cluster, id, TokenGroup.WRITER))
                .toList();
        var client = others.get(0);
        var lease = grant(client, "1h");
        client.send("PUT", "/v1/kv/expiry/of-lease?lease=" + lease, VALUE);
        client.send("PUT", "/v1/kv/expiry/long?ttl=1h", VALUE);
        var expires = expires(client.get("expiry/long"));
        var sent = System.nanoTime();
        client.send("PUT", "/v1/kv/expiry/short?ttl=4s", VALUE);

        cluster.kill(leader);
        try {
            awaitGone("expiry/short", others);

            assertThat(Duration.ofNanos(System.nanoTime() - sent)).isGreaterThanOrEqualTo(Duration.ofSeconds(4));
            assertThat(client.get("expiry/of-lease").statusCode()).isEqualTo(200);
            assertThat(client.send("GET", "/v1/leases/" + lease, null).statusCode())
                    .isEqualTo(200);
            // A change of leader may delay the cluster's time a little, but never advances it.
            assertThat(expires(others.get(1).get("expiry/long")))
                    .isBetween(expires.minusSeconds(2), expires.plusSeconds(30));
        } finally {
            cluster.start(leader);
            cluster.awaitReady(Clusters.START_TIMEOUT);
        }
    }

    /** Waits until the first client gets 404, then checks that all clients get 404. */
    private static HttpResponse<byte[]> awaitGone(String key, List<Client> clients) throws IOException {
        var gone = await().atMost(TIMEOUT)
                .ignoreException(IOException.class)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> clients.get(0).get(key), read -> read.statusCode() == 404);
        for (var client : clients) {
            assertThat(client.get(key).statusCode()).isEqualTo(404);
        }
        assertThat(Client.code(gone)).isEqualTo("not-found");
        return gone;
    }
}
