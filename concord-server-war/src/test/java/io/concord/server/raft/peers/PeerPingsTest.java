package io.concord.server.raft.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.core.format.FormatVersions;
import io.concord.server.raft.TestNodes;
import io.concord.server.raft.node.NodeCluster;
import io.concord.server.raft.node.RaftNode;
import io.concord.server.service.MemberStatus;
import io.concord.server.service.ProbedPeer;
import io.concord.server.service.UnavailableException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jgroups.JChannel;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Three real nodes in one process, one of them with a wrong clock. */
class PeerPingsTest {
    private static final Duration AHEAD = Duration.ofMinutes(5);
    private static final Duration CLOSE = Duration.ofSeconds(10);

    private final ScheduledThreadPoolExecutor threads = new ScheduledThreadPoolExecutor(1);

    @AfterEach
    void stop() {
        threads.shutdownNow();
    }

    private static List<ProbedPeer> probe(RaftNode node) {
        return node.peers()
                .probe()
                .toCompletableFuture()
                .orTimeout(NodeCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    @Test
    void a_probe_reports_the_clocks_of_members_and_the_port_of_a_stopped_one() {
        try (var cluster = new NodeCluster("peer-pings-test", 3)) {
            cluster.start("n1");
            cluster.start("n2", Clock.offset(Clock.systemUTC(), AHEAD));
            cluster.start("n3");
            cluster.leader();

            var whole = await().atMost(NodeCluster.TIMEOUT)
                    .until(
                            () -> probe(cluster.node("n1")),
                            seen -> seen.stream()
                                    .allMatch(peer -> peer.contact().isPresent()));

            assertThat(whole).extracting(ProbedPeer::id).containsExactly("n2", "n3");
            assertThat(whole).allSatisfy(peer -> {
                assertThat(peer.port()).contains(ProbedPeer.Port.OPEN);
                assertThat(peer.contact().orElseThrow().roundTrip())
                        .isPositive()
                        .isLessThan(CLOSE);
            });
            assertThat(whole.get(0).contact().orElseThrow().clockOffset()).isCloseTo(AHEAD, CLOSE);
            assertThat(whole.get(1).contact().orElseThrow().clockOffset()).isCloseTo(Duration.ZERO, CLOSE);

            cluster.stop("n3");
            var broken = await().atMost(NodeCluster.TIMEOUT)
                    .until(
                            () -> probe(cluster.node("n1")),
                            seen -> seen.get(1).contact().isEmpty());

            assertThat(broken.get(0).contact()).isPresent();
            assertThat(broken.get(1).port()).contains(ProbedPeer.Port.REFUSED);
            assertThat(broken.get(1).address())
                    .isEqualTo("127.0.0.1:" + cluster.ports().get(2));
        }
    }

    @Test
    void a_probe_that_starts_during_another_one_gets_the_same_answer() throws Exception {
        var others = new ArrayDeque<Runnable>();
        var answers = new ArrayList<CompletableFuture<List<ProbedPeer>>>();
        try (var channel = new JChannel(false)) {
            var pings = new PeerPings(
                    TestNodes.config("n1", TestNodes.ports(3), "peer-pings-shared-test"),
                    () -> {
                        // Another caller starts a probe before this one knows which members to ask.
                        Optional.ofNullable(others.poll()).ifPresent(Runnable::run);
                        return List.of();
                    },
                    new PeerChannel(channel, new Dialect(FormatVersions.CURRENT, () -> 1), id -> null),
                    threads,
                    threads,
                    threads,
                    Clock.systemUTC());
            others.add(() -> answers.add(pings.probe()));

            answers.add(pings.probe());

            assertThat(answers).hasSize(2);
            assertThat(answers.get(1)).isSameAs(answers.get(0)).succeedsWithin(NodeCluster.TIMEOUT);
            assertThat(pings.probe()).isNotSameAs(answers.get(0));
        }
    }

    @Test
    void a_probe_on_a_stopping_node_is_unavailable() throws Exception {
        threads.shutdownNow();
        try (var channel = new JChannel(false)) {
            var pings = new PeerPings(
                    TestNodes.config("n1", TestNodes.ports(3), "peer-pings-stopped-test"),
                    () -> List.of(new MemberStatus(
                            "n2", "", true, false, true, Optional.empty(), Optional.empty(), Optional.empty())),
                    new PeerChannel(channel, new Dialect(FormatVersions.CURRENT, () -> 1), id -> UUID.randomUUID()),
                    threads,
                    threads,
                    threads,
                    Clock.systemUTC());

            assertThat(pings.probe())
                    .failsWithin(NodeCluster.TIMEOUT)
                    .withThrowableThat()
                    .withCauseInstanceOf(UnavailableException.class);
        }
    }

    @Test
    void an_unknown_host_is_distinguished_from_a_closed_port() {
        int closed = TestNodes.ports(1).get(0);

        assertThat(PeerPings.look("no-such-host.invalid", closed)).isEqualTo(ProbedPeer.Port.UNKNOWN_HOST);
        assertThat(PeerPings.look("127.0.0.1", closed)).isEqualTo(ProbedPeer.Port.REFUSED);
    }
}
