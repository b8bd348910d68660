package io.concord.server.raft.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.server.TestAuthority;
import io.concord.server.certificates.ClusterTls;
import io.concord.server.raft.NodeStartException;
import io.concord.server.raft.TestNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jgroups.JChannel;
import org.jgroups.protocols.TCP;
import org.jgroups.util.TLSClientAuth;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stacks that a node accepts or refuses: the shipped one, and variations that an operator could write. */
class StackSafetyTest {
    private static final Path WORK = Path.of("target/stack-safety-test").toAbsolutePath();
    private static final TestAuthority AUTHORITY = new TestAuthority("cluster");
    private static final ClusterTls CERTIFICATES = AUTHORITY.certificates(WORK, "n1", AUTHORITY);
    private static final String LOOPBACK = "127.0.0.1";
    private static final String ELSEWHERE = "192.0.2.1";

    private final List<Integer> ports = TestNodes.ports(1);

    @Test
    void the_shipped_stack_is_safe_on_loopback() throws Exception {
        try (var channel = build(shipped(), LOOPBACK, Optional.empty())) {
            assertThat(transport(channel).tls().enabled()).isFalse();
        }
    }

    @Test
    void the_shipped_stack_with_certificates_is_safe_on_every_address() throws Exception {
        try (var channel = build(shipped(), ELSEWHERE, Optional.of(CERTIFICATES))) {
            assertThat(transport(channel).tls().enabled()).isTrue();
            assertThat(transport(channel).tls().getClientAuth()).isEqualTo(TLSClientAuth.NEED);
            assertThat(transport(channel).tls().getProtocols()).containsExactly("TLSv1.3");
        }
    }

    @Test
    void a_transport_that_other_machines_reach_without_tls_is_refused() throws IOException {
        assertRefused(
                shipped(),
                ELSEWHERE,
                "TCP: it listens at /192.0.2.1, which other machines can reach",
                "concord.cluster.tls.keystore");
    }

    @Test
    void tls_that_does_not_require_a_client_certificate_is_refused() throws IOException {
        assertRefused(
                shipped().replace("diag.enabled", "tls.enabled=\"true\" diag.enabled"),
                ELSEWHERE,
                "without TLS that requires certificates");
    }

    @Test
    void a_transport_other_than_tcp_is_refused() throws IOException {
        assertRefused(
                shipped()
                        .replaceFirst(
                                "(?s)<io.concord.server.raft.MemberTcp .*?/>",
                                "<TCP_NIO2 bind_port=\"7800\" diag.enabled=\"false\"/>"),
                LOOPBACK,
                "TCP_NIO2: Concord connects members only by TCP");
    }

    @Test
    void diagnostics_are_refused_even_if_the_file_does_not_mention_them() throws IOException {
        assertRefused(
                shipped().replace("diag.enabled=\"false\"", ""),
                LOOPBACK,
                "TCP: its diagnostics accept commands from everyone");
    }

    @Test
    void the_protocol_that_executes_commands_of_clients_is_refused() throws IOException {
        assertRefused(
                above("<raft.CLIENT/>"), LOOPBACK, "CLIENT: it executes commands from everyone who reaches its port");
    }

    @Test
    void an_election_protocol_of_jgroups_raft_is_refused() throws IOException {
        assertRefused(above("<raft.ELECTION/>"), LOOPBACK, "ELECTION: it would compete with Concord's own consensus");
    }

    @Test
    void the_protocol_that_forwards_commands_is_refused() throws IOException {
        assertRefused(above("<raft.REDIRECT/>"), LOOPBACK, "REDIRECT: it executes commands without Concord's checks");
    }

    @Test
    void a_failure_detector_that_opens_its_own_port_is_refused() throws IOException {
        assertRefused(
                shipped().replace("<FD_ALL3 ", "<FD_SOCK2/>\n  <FD_ALL3 "),
                ELSEWHERE,
                "FD_SOCK2: it opens a port that does not require a certificate");
    }

    @Test
    void multicast_discovery_is_safe_only_on_loopback() throws Exception {
        build(multicast("ip_ttl=\"0\""), LOOPBACK, Optional.empty()).close();

        assertRefused(multicast("ip_ttl=\"0\""), ELSEWHERE, "MPING: it searches the network for members");
        assertThatThrownBy(() -> build(multicast("ip_ttl=\"0\""), ELSEWHERE, Optional.of(CERTIFICATES))
                        .close())
                .hasMessageContaining("MPING: ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ip_ttl=\"1\"",
                "ip_ttl=\"0\" send_on_all_interfaces=\"true\"",
                "ip_ttl=\"0\" receive_on_all_interfaces=\"true\"",
                "ip_ttl=\"0\" send_interfaces=\"lo\"",
                "ip_ttl=\"0\" receive_interfaces=\"lo\""
            })
    void multicast_that_could_leave_the_machine_is_refused_even_on_loopback(String attributes) throws IOException {
        assertRefused(multicast(attributes), LOOPBACK, "MPING: it searches the network for members");
    }

    @Test
    void broadcast_discovery_is_refused() throws IOException {
        assertRefused(
                shipped().replace("${concord.discovery}", "<BPING dest=\"127.255.255.255\"/>"),
                LOOPBACK,
                "BPING: it searches the network for members");
    }

    @Test
    void all_unsafe_protocols_are_reported_together() throws IOException {
        assertRefused(
                above("<raft.REDIRECT/><raft.CLIENT/>").replace("diag.enabled=\"false\"", ""),
                LOOPBACK,
                "is not safe:\n  - TCP: ",
                "\n  - REDIRECT: ",
                "\n  - CLIENT: ");
    }

    @Test
    void a_node_does_not_start_with_an_unsafe_stack() throws IOException {
        var file = Files.writeString(WORK.resolve("stack.xml"), above("<raft.CLIENT/>"));
        var config = TestNodes.config("n1", ports, "stack-safety-test", file, Optional.empty());

        assertThatThrownBy(() -> ClusterChannel.open(config))
                .isInstanceOf(NodeStartException.class)
                .hasMessageStartingWith("the JGroups stack " + file + " is not safe:\n  - CLIENT: ");
    }

    private void assertRefused(String stack, String boundTo, String... said) {
        assertThatThrownBy(() -> build(stack, boundTo, Optional.empty()).close())
                .isInstanceOf(NodeStartException.class)
                .hasMessageContainingAll(said);
    }

    /** JGroups cannot build a stack for an address that this machine lacks, so the address is set afterwards. */
    private JChannel build(String stack, String boundTo, Optional<ClusterTls> certificates) throws Exception {
        var file = Files.writeString(WORK.resolve("stack.xml"), stack);
        var config = TestNodes.config("n1", ports, "stack-safety-test", file, certificates);
        var channel = new JChannel(new StackFile(config).open());
        channel.getProtocolStack().getTransport().setBindAddress(InetAddress.getByName(boundTo));
        ClusterChannel.secure(channel.getProtocolStack(), config);
        return channel;
    }

    private static String shipped() throws IOException {
        return Files.readString(TestNodes.STACK);
    }

    private static String multicast(String attributes) throws IOException {
        return shipped().replace("${concord.discovery}", "<MPING mcast_addr=\"239.255.78.0\" " + attributes + "/>");
    }

    private static String above(String protocols) throws IOException {
        return shipped().replace("</config>", protocols + "</config>");
    }

    private static TCP transport(JChannel channel) {
        return (TCP) channel.getProtocolStack().getTransport();
    }
}
