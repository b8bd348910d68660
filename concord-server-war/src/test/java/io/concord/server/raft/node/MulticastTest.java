package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.server.TestAuthority;
import io.concord.server.raft.TestNodes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Nodes on a local network of Linux namespaces, which no packet leaves. It needs root and the programs ip, unshare and nsenter. */
@Tag("long")
class MulticastTest {
    private static final Path WORK = Path.of("target/multicast-test").toAbsolutePath();

    /** Machines at a bridge; the last has two IPv4 addresses. All vanish when the input of this script and the nodes end. */
    private static final String NETWORK = """
            mount -t tmpfs tmpfs /run
            ip link add name switch up type bridge mcast_snooping 0
            for n in 1 2 3 4 5 6 7; do
              ip netns add host$n
              ip link add name port$n type veth peer name lan netns host$n
              ip link set dev port$n master switch up
              ip -n host$n address add 10.78.0.$n/24 dev lan
              ip -n host$n address add fd78::$n/64 dev lan nodad
              ip -n host$n link set dev lan up
              ip -n host$n link set dev lo up
            done
            ip -n host7 address add 10.79.0.7/24 dev lan
            echo ready
            exec cat
            """;

    /** The settings that the nodes of a cluster share. */
    private record Team(String name, TestAuthority issuer) {}

    private final TestAuthority authority = new TestAuthority("shop");
    private final Team shop = new Team("shop", authority);
    private final List<ChildNode> nodes = new ArrayList<>();
    private final Process network = new ProcessBuilder("unshare", "--net", "--mount", "sh", "-euc", NETWORK)
            .redirectErrorStream(true)
            .start();

    MulticastTest() throws IOException {}

    @BeforeEach
    void awaitNetwork() throws IOException {
        TestNodes.empty(WORK);
        assertThat(network.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
    }

    @AfterEach
    void stop() {
        nodes.forEach(ChildNode::kill);
        nodes.forEach(ChildNode::awaitEnd);
        network.destroyForcibly().onExit().join();
    }

    @Test
    void members_find_each_other_by_their_ids_beside_a_second_cluster_and_a_node_without_a_valid_certificate()
            throws IOException {
        var stranger = start(5, new Team("shop", new TestAuthority("stranger")), "n5,n1,n2,n3");
        var neighbour = start(6, new Team("billing", authority), "n1", "bootstrap=true");
        var first = start(1, shop, "n1,n2,n3", "bootstrap=true");
        var second = start(2, shop, "n2,n1,n3", "bootstrap=true");
        var third = start(3, shop, "n3,n1,n2", "bootstrap=true");
        awaitAnswer("", first, "put", "price", "1");
        awaitAnswer("", neighbour, "put", "price", "2");
        awaitAnswer("1", third, "get", "price");

        third.kill();
        third.awaitEnd();
        var moved = start(4, shop, "n3,n1,n2");
        var added = start(3, shop, "n4");

        awaitAnswer("1", moved, "get", "price");
        awaitAnswer("1", added, "get", "price");
        awaitAnswer("n1,n2,n3,n4", second, "members");
        awaitAnswer("n1", neighbour, "members");
        awaitAnswer("2", neighbour, "get", "price");
        awaitAnswer("", stranger, "copy");
        assertThat(log(5))
                .as("the members have found the stranger, and refused it")
                .content()
                .containsPattern("JGRP000006|SSL");
        assertThat(log(6)).content().doesNotContain("shop");
    }

    @Test
    void a_founder_that_lists_only_itself_joins_the_cluster_that_it_finds_over_ipv6() throws IOException {
        var first = start(1, shop, "n1", "bootstrap=true", "host=fd78::1");
        awaitAnswer("", first, "put", "price", "1");

        var second = start(2, shop, "n2", "bootstrap=true", "host=fd78::2");

        awaitAnswer("1", second, "get", "price");
        assertThat(log(2)).content().contains("founds no cluster alone");
    }

    @Test
    void a_machine_with_two_addresses_must_name_one() throws IOException {
        var node = start(7, shop, "n1");

        await().atMost(NodeCluster.TIMEOUT).until(() -> !node.isAlive());
        assertThat(log(7)).content().contains("10.78.0.7", "10.79.0.7", "set concord.cluster.host");
    }

    /** Starts the first of the members, with further settings below {@code concord.cluster}. It also trusts the shop's authority. */
    private ChildNode start(int host, Team team, String members, String... further) throws IOException {
        var id = members.replaceFirst(",.*", "");
        var folder = WORK.resolve(team.name() + "-" + id);
        team.issuer()
                .pem(
                        folder.resolve("tls.crt"),
                        folder.resolve("tls.key"),
                        Instant.now().plus(Duration.ofDays(1)));
        Files.writeString(folder.resolve("ca.crt"), team.issuer().authority() + authority.authority());
        var settings = new ArrayList<>(List.of(
                "concord.node.id=" + id,
                "concord.data.dir=" + folder.resolve("data"),
                "concord.raft.stack=" + TestNodes.STACK,
                "concord.auth.enabled=false",
                "concord.cluster.discovery=multicast",
                "concord.cluster.name=" + team.name(),
                "concord.cluster.members=" + members,
                "concord.cluster.tls.certificate=" + folder.resolve("tls.crt"),
                "concord.cluster.tls.key=" + folder.resolve("tls.key"),
                "concord.cluster.tls.authorities=" + folder.resolve("ca.crt")));
        Stream.of(further).forEach(setting -> settings.add("concord.cluster." + setting));
        var enter = List.of("nsenter", "--net=/proc/" + network.pid() + "/root/run/netns/host" + host);
        var node = ChildNode.start(enter, List.of("-Xmx256m", "-XX:+UseSerialGC"), settings, log(host));
        nodes.add(node);
        return node;
    }

    private static Path log(int host) {
        return WORK.resolve("host" + host + ".log");
    }

    private static void awaitAnswer(String expected, ChildNode node, String... command) {
        await().atMost(Duration.ofSeconds(90))
                .pollInterval(Duration.ofMillis(500))
                .failFast("the node has ended; see " + WORK, () -> !node.isAlive())
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(node.ask(command).get()).isEqualTo(expected));
    }
}
