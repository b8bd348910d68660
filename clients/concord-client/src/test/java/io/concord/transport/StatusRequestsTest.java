package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.telemetry.ClusterListener;
import io.concord.telemetry.ClusterStatus;
import io.concord.transport.token.TokenSource;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the check for two clusters, and the listener for the cluster. The statuses have no {@code snapshotIndex}, like those of earlier releases. */
class StatusRequestsTest {
    private static final URI H1 = URI.create("https://h1:9443");
    private static final URI H2 = URI.create("https://h2:9443");

    private final FakeExchange exchange = new FakeExchange(new FakeStore());
    private final Endpoints endpoints = new Endpoints(List.of(H1, H2), 1, 0, 0);
    private final StatusRequests statuses =
            new StatusRequests(endpoints.all(), endpoints::current, TokenSource.constant(Optional.empty()), exchange);
    private final SplitCheck check = new SplitCheck(statuses, 0);
    private final Logger log = Logger.getLogger(SplitCheck.class.getName());
    private final List<String> seen = new ArrayList<>();

    @BeforeEach
    void record() {
        log.setFilter(line -> !seen.add(line.getMessage()));
    }

    @AfterEach
    void stop() {
        log.setFilter(null);
    }

    @Test
    void a_second_cluster_that_appears_later_is_reported_once() {
        exchange.planStatus(H1, () -> status("old", "n1", true));
        check.runIfDue(0);
        exchange.planStatus(H2, () -> status("new", "n2", true));
        check.runIfDue(SplitCheck.EACH_NANOS - 1);
        assertThat(seen).isEmpty();

        check.runIfDue(SplitCheck.EACH_NANOS);
        check.runIfDue(2 * SplitCheck.EACH_NANOS);

        assertThat(seen)
                .singleElement()
                .asString()
                .contains("cluster new at [" + H2 + "], cluster old at [" + H1 + "]");
    }

    @Test
    void a_cluster_that_is_replaced_between_two_answers_is_no_split() {
        var answers = new AtomicInteger();
        exchange.planStatus(H1, () -> status(answers.getAndIncrement() == 0 ? "old" : "new", "n1", true));
        exchange.planStatus(H2, () -> status("new", "n1", true));

        check.runIfDue(0);

        assertThat(seen).isEmpty();
    }

    @Test
    void a_survivor_of_a_replaced_cluster_is_no_split() {
        exchange.planStatus(H1, () -> status("old", "", false));
        exchange.planStatus(H2, () -> status("new", "n2", true));

        check.runIfDue(0);

        assertThat(seen).isEmpty();
    }

    @Test
    void a_listener_learns_of_an_election_from_another_node_although_it_throws() {
        var listener = new ClusterListener() {
            @Override
            public void onStatus(ClusterStatus now) {
                seen.add("snapshot " + now.store().snapshotIndex().isPresent());
            }

            @Override
            public void onLeaderChange(ClusterStatus before, ClusterStatus now) {
                seen.add(before.leader().orElse("none") + " to " + now.leader().orElse("none"));
                throw new IllegalStateException("the pager is down");
            }

            @Override
            public void onMembersChange(ClusterStatus before, ClusterStatus now) {
                seen.add("reachable " + now.members().get(0).reachable());
            }

            @Override
            public void onNoStatus(String reason) {
                seen.add("no status");
            }
        };
        try (var thread = new ListenerThread(Thread::new)) {
            var poll = new ClusterPoll(statuses, listener, thread, next -> {});

            exchange.planStatus(H1, () -> status("old", "n1", true));
            poll.run();
            exchange.planStatus(H1, () -> "<html>a proxy</html>");
            poll.run();
            exchange.planStatus(H1, () -> status("old", "", true));
            exchange.planStatus(H2, () -> status("old", "n2", false));
            poll.run();
        }

        assertThat(seen)
                .containsExactly("snapshot false", "no status", "n1 to n2", "reachable false", "snapshot false");
    }

    private static String status(String cluster, String leader, boolean reachesFirst) {
        return """
        {"node":"n1","clusterId":"%s",%s"term":2,"appliedIndex":9,"memoryBytes":10,"memoryBytesMax":99,
         "members":[{"id":"n1","address":"h1:7800","voter":true,"reachable":%s}]}""".formatted(cluster, leader.isEmpty() ? "" : "\"leader\":\"" + leader + "\",", reachesFirst);
    }
}
