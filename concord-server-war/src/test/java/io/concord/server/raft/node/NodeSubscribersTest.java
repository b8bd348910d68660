package io.concord.server.raft.node;

import static io.concord.server.service.CacheRequests.EVICT;
import static io.concord.server.service.CacheRequests.PRICES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.core.doctor.StoreFacts;
import io.concord.core.format.FormatLevel;
import io.concord.server.service.CacheRequests;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Subscribers and writers use different members. */
class NodeSubscribersTest {
    private static final List<String> ALL = List.of("n1", "n2", "n3");

    @Test
    void a_confirmation_reaches_the_writer_and_a_new_leader_removes_a_dead_subscriber() {
        try (var cluster = new NodeCluster("node-subscribers-test", 3)) {
            ALL.forEach(cluster::start);
            var leader = cluster.leader().cluster().status().node();
            var followers = ALL.stream()
                    .filter(id -> !id.equals(leader))
                    .map(cluster::node)
                    .toList();
            var node = followers.get(0);
            await().atMost(NodeCluster.TIMEOUT)
                    .until(() -> node.cluster().status().formatLevel() >= FormatLevel.FOURTH);
            var writer = requests(node);
            var reader = requests(followers.get(1));
            long id = reader.subscribe(PRICES);
            var poll = reader.changes(id, reader.changes(id, 0, true).join().stamp(), false);

            var confirmed = writer.write(EVICT);
            reader.changes(id, poll.join().stamp(), true).join();
            confirmed.join();
            assertThat(node.log().localView().subscriptions().all()).hasSize(1);

            long stamp = node.log().localView().stamp();
            var unconfirmed = writer.write(EVICT);
            await().pollInterval(Duration.ofMillis(5))
                    .atMost(NodeCluster.TIMEOUT)
                    .until(() -> node.log().localView().stamp() > stamp);
            cluster.stop(leader);
            unconfirmed.join();
            var view = node.log().localView();
            assertThat(view.subscriptions().all()).isEmpty();
            assertThat(StoreFacts.of(view, 0, node.subscribers().delaysWithin(Duration.ofMinutes(10)))
                            .toString())
                    .contains("waited for the local caches of the client 'shop'");
        }
    }

    private static CacheRequests requests(RaftNode node) {
        return new CacheRequests(node.log(), node.subscribers().confirmations());
    }
}
