package io.concord.server.raft.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.server.TestAuthority;
import io.concord.server.certificates.ClusterTls;
import io.concord.server.config.NodeConfig;
import io.concord.server.raft.TestNodes;
import io.concord.server.raft.node.NodeCluster;
import io.concord.server.raft.node.RaftNode;
import io.concord.server.service.UnavailableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.ObjectMessage;
import org.jgroups.PhysicalAddress;
import org.jgroups.Receiver;
import org.jgroups.util.Tuple;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Access to a cluster with certificates: real channels and nodes on loopback, with the shipped stack. */
class MemberCertificatesTest {
    private static final String DIRECTORY = "member-certificates-test";
    private static final Path WORK = Path.of("target", DIRECTORY).toAbsolutePath();
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** Longer than members take to find each other: they search at the start, and again within two seconds. */
    private static final Duration SEARCH = Duration.ofSeconds(3);

    private static final TestAuthority OURS = new TestAuthority("ours");
    private static final TestAuthority THEIRS = new TestAuthority("theirs");

    private final List<Integer> ports = TestNodes.ports(3);
    private final Queue<Object> received = new ConcurrentLinkedQueue<>();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    static Stream<Stranger> strangers() {
        return Stream.of(
                new Stranger("without TLS", Optional.empty()),
                new Stranger("with a certificate of another authority", Optional.of(certificates(THEIRS, "stranger"))));
    }

    @BeforeEach
    void delete_the_data_of_an_earlier_run() throws IOException {
        for (var id : List.of("n1", "n2", "n3")) {
            TestNodes.empty(WORK.resolve(id));
        }
    }

    @AfterEach
    void close() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @Test
    void a_channel_with_a_certificate_of_the_clusters_authority_joins_and_can_send() throws Exception {
        var member = connect("n1", Optional.of(certificates(OURS, "n1")));

        var other = connect("n2", Optional.of(certificates(OURS, "n2")));
        send(other, member, "hello");

        await().atMost(TIMEOUT).until(() -> member.getView().size() == 2);
        await().atMost(TIMEOUT).until(() -> received.contains("hello"));
    }

    @Test
    void a_channel_without_a_certificate_of_the_clusters_authority_can_neither_join_nor_send() throws Exception {
        var member = connect("n1", Optional.of(certificates(OURS, "n1")));

        var withoutTls = connect("n2", Optional.empty());
        var ofAnotherAuthority = connect("n3", Optional.of(certificates(THEIRS, "stranger")));

        await().during(SEARCH).atMost(TIMEOUT).until(() -> {
            send(withoutTls, member, "obey");
            send(ofAnotherAuthority, member, "obey");
            return Stream.of(member, withoutTls, ofAnotherAuthority)
                    .allMatch(channel -> channel.getView().size() == 1);
        });
        assertThat(received).isEmpty();
    }

    @Test
    void a_running_member_takes_the_files_of_a_new_authority() throws Exception {
        var tls = certificates(OURS, "n1");
        var member = connect("n1", Optional.of(tls));

        THEIRS.certificates(WORK.resolve("certificates"), "n1", THEIRS);
        tls.reload();
        connect("n2", Optional.of(THEIRS.certificates(WORK.resolve("certificates"), "n2", THEIRS)));

        await().atMost(TIMEOUT).until(() -> member.getView().size() == 2);
    }

    @ParameterizedTest
    @MethodSource("strangers")
    @Tag("long")
    void a_node_without_a_certificate_of_the_clusters_authority_cannot_replace_a_member(Stranger stranger)
            throws IOException {
        var first = start("n1", Optional.of(certificates(OURS, "n1")));
        start("n2", Optional.of(certificates(OURS, "n2")));
        var third = start("n3", Optional.of(certificates(OURS, "n3")));
        await().atMost(TIMEOUT).until(() -> first.cluster().status().leader().isPresent());
        NodeCluster.put(first, "before", "ours");
        third.close();
        TestNodes.empty(WORK.resolve("n3"));

        var foreign = start("n3", stranger.certificates());

        assertThatThrownBy(() -> NodeCluster.put(foreign, "stranger", "theirs"))
                .hasCauseInstanceOf(UnavailableException.class);
        await().during(SEARCH)
                .atMost(TIMEOUT)
                .until(() -> first.cluster().status().reachableVoters() == 2
                        && foreign.cluster().status().reachableVoters() == 1);
        NodeCluster.put(first, "after", "ours");
        assertThat(NodeCluster.view(first).revision()).isEqualTo(2);
        assertThat(foreign.log().localView().revision()).isZero();
    }

    private JChannel connect(String id, Optional<ClusterTls> certificates) throws Exception {
        var channel = ClusterChannel.open(config(id, withoutConsensus(), certificates));
        open.push(channel);
        channel.setReceiver(new Receiver() {
            @Override
            public void receive(Message message) {
                received.add(message.getObject());
            }
        });
        return channel.connect(DIRECTORY);
    }

    private RaftNode start(String id, Optional<ClusterTls> certificates) {
        var node = new RaftNode(
                config(id, TestNodes.STACK, certificates), Clock.systemUTC(), "test", RaftNode.Times.IGNORED);
        open.push(node);
        node.start();
        return node;
    }

    private NodeConfig config(String id, Path stack, Optional<ClusterTls> certificates) {
        return TestNodes.config(id, ports, DIRECTORY, stack, certificates);
    }

    /** Returns the shipped stack without consensus: these tests are about the protocols below it. */
    private static Path withoutConsensus() throws IOException {
        var text = Files.readString(TestNodes.STACK)
                .replaceAll("(?s)<(raft\\.|io\\.concord\\.server\\.raft\\.ConcordRaft)[^>]*/>", "");
        return Files.writeString(WORK.resolve("stack.xml"), text);
    }

    private static ClusterTls certificates(TestAuthority authority, String owner) {
        return authority.certificates(WORK.resolve("certificates"), owner, OURS);
    }

    /** Sends a message after telling the sender the receiver's address, which an outsider may know. */
    private void send(JChannel from, JChannel to, String text) throws Exception {
        var address = (PhysicalAddress) to.down(new Event(Event.GET_PHYSICAL_ADDRESS, to.getAddress()));
        from.down(new Event(Event.ADD_PHYSICAL_ADDRESS, new Tuple<>(to.getAddress(), address)));
        from.send(new ObjectMessage(to.getAddress(), text));
    }
}
