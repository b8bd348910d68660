package io.concord.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the members find each other and where this node listens, as configured. */
class DiscoveryTest {
    private static final Path WORK = Path.of("target/discovery-test").toAbsolutePath();

    private final TestSettings settings = new TestSettings(WORK);
    private final Map<String, String> properties = settings.properties();
    private final Map<String, String> environment = settings.environment();

    @BeforeEach
    void members_listed_by_their_ids() {
        properties.put("concord.node.id", "n2");
        properties.put("concord.cluster.members", "n1,n2, n3");
        properties.put("concord.cluster.host", "127.0.0.1");
        properties.put("concord.auth.enabled", "false");
    }

    @Test
    void dns_discovery_needs_only_a_name_and_the_ids_of_the_members() {
        dns("concord-members.concord.svc.cluster.local.");

        var config = read();

        assertThat(config.raft().discovery())
                .isEqualTo(new Discovery.Dns(
                        List.of("concord-members.concord.svc.cluster.local."),
                        Discovery.RecordType.A,
                        Optional.empty()));
        assertThat(config.members())
                .containsExactly(
                        new Member("n1", Optional.empty()),
                        new Member("n2", "127.0.0.1", 7800),
                        new Member("n3", Optional.empty()));
        assertThat(config.address()).isEqualTo(new HostPort("127.0.0.1", 7800));
    }

    @Test
    void environment_variables_set_every_key_of_discovery() {
        environment.put("CONCORD_CLUSTER_DISCOVERY", "dns");
        environment.put("CONCORD_CLUSTER_DNS_QUERY", "_cluster._tcp.a.example, b.example");
        environment.put("CONCORD_CLUSTER_DNS_RECORD_TYPE", "SRV");
        environment.put("CONCORD_CLUSTER_DNS_SERVER", "10.0.0.53:5353");
        environment.put("CONCORD_CLUSTER_HOST", "127.0.0.9");
        environment.put("CONCORD_CLUSTER_PORT", "7809");

        assertThat(read().raft().discovery())
                .isEqualTo(new Discovery.Dns(
                        List.of("_cluster._tcp.a.example", "b.example"),
                        Discovery.RecordType.SRV,
                        Optional.of("10.0.0.53:5353")));
        assertThat(read().address()).isEqualTo(new HostPort("127.0.0.9", 7809));
    }

    @Test
    void static_discovery_is_the_default_and_needs_all_addresses() {
        properties.put("concord.cluster.members", "n1=127.0.0.1:7801,n2=127.0.0.1:7802");
        properties.remove("concord.cluster.host");
        assertThat(read().raft().discovery()).isEqualTo(new Discovery.Listed());
        assertThat(read().address()).isEqualTo(new HostPort("127.0.0.1", 7802));

        properties.put("concord.cluster.members", "n1,n2=127.0.0.1:7802");
        assertThat(problems())
                .containsExactly("concord.cluster.members is 'n1'; each member is id=host:port, separated by commas");
    }

    @Test
    void the_configured_host_and_port_override_the_list_of_members() {
        properties.put("concord.cluster.members", "n1=127.0.0.1:7801,n2=192.0.2.2:7802");
        assertThat(read().address()).isEqualTo(new HostPort("127.0.0.1", 7802));

        properties.put("concord.cluster.port", "7999");
        assertThat(read().address()).isEqualTo(new HostPort("127.0.0.1", 7999));
        assertThat(read().members()).contains(new Member("n1", "127.0.0.1", 7801));

        properties.put("concord.cluster.host", "::1");
        assertThat(read().address()).isEqualTo(new HostPort("[::1]", 7999));
        assertThat(read().address().bareHost()).isEqualTo("::1");
    }

    @Test
    void an_advertised_address_leaves_the_configured_host_and_port_as_they_are() {
        dns("members.example");
        environment.put("CONCORD_CLUSTER_ADVERTISED_ADDRESS", "[::1]:17800");

        assertThat(read().address()).isEqualTo(new HostPort("127.0.0.1", 7800));
        assertThat(read().self().peerAddress()).contains(new HostPort("[::1]", 17800));
    }

    @Test
    void an_advertised_node_listens_everywhere_by_default_and_both_addresses_need_certificates() {
        properties.put("concord.cluster.members", "n2=192.0.2.2:7802");
        properties.put("concord.cluster.advertised-address", "192.0.2.2:7802");
        properties.remove("concord.cluster.host");

        assertThat(problems())
                .satisfiesExactly(
                        first -> assertThat(first).contains("advertised-address puts this node at 0.0.0.0:7802", "TLS"),
                        second -> assertThat(second).contains("puts this node at 192.0.2.2:7802", "TLS"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"host1", ":7800", "a:0", "a:65536", "0.0.0.0:7800", "[::]:7800", "::1:7800", "https://a:1"})
    void an_advertised_address_needs_one_host_and_a_port(String address) {
        dns("members.example");
        properties.put("concord.cluster.advertised-address", address);

        assertThat(problems()).singleElement().asString().contains("'" + address + "'; it must be the host and port");
    }

    @Test
    void an_unknown_method_is_refused() {
        properties.put("concord.cluster.discovery", "kube");

        assertThat(problems()).contains("concord.cluster.discovery is 'kube'; it must be static, dns or multicast");
    }

    @Test
    void dns_without_a_name_is_refused() {
        properties.put("concord.cluster.discovery", "dns");

        assertThat(problems())
                .containsExactly(
                        "concord.cluster.dns.query is not set (environment variable: CONCORD_CLUSTER_DNS_QUERY)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a.example;b", "http://a.example", "a..b", "a,,b", "\"/>", "-.é"})
    void an_invalid_dns_name_is_refused(String query) {
        dns(query);

        assertThat(problems())
                .containsExactly(
                        "concord.cluster.dns.query is '" + query + "'; allowed are DNS names, separated by commas");
    }

    @Test
    void an_unknown_record_type_and_an_invalid_dns_server_are_refused() {
        dns("members.example");
        properties.put("concord.cluster.dns.record-type", "MX");
        properties.put("concord.cluster.dns.server", "dns://10.0.0.53");

        assertThat(problems())
                .containsExactly(
                        "concord.cluster.dns.record-type is 'MX'; it must be A, AAAA or SRV",
                        "concord.cluster.dns.server is 'dns://10.0.0.53'; allowed are host or host:port of one server");
    }

    @Test
    void dns_settings_without_dns_discovery_are_refused() {
        properties.put("concord.cluster.discovery", "multicast");
        properties.put("concord.cluster.dns.query", "members.example");

        assertThat(problems())
                .containsExactly("concord.cluster.dns.query is 'members.example'; it is used only with"
                        + " concord.cluster.discovery=dns, but the method is 'multicast'");
    }

    @Test
    void a_node_without_an_address_is_refused() {
        dns("members.example");
        properties.remove("concord.cluster.host");

        assertThat(problems())
                .containsExactly("concord.cluster.host is not set (environment variable: CONCORD_CLUSTER_HOST)");
    }

    @Test
    void an_invalid_host_or_port_is_refused() {
        dns("members.example");
        properties.put("concord.cluster.host", "10.0.0.1:7800");
        properties.put("concord.cluster.port", "70000");

        assertThat(problems())
                .containsExactly(
                        "concord.cluster.port is '70000'; it must be a whole number between 1 and 65535",
                        "concord.cluster.host is '10.0.0.1:7800'; allowed are a host name or an address of this node");
    }

    @Test
    void a_reachable_node_needs_certificates_with_dns_discovery_too() {
        dns("members.example");
        properties.put("concord.cluster.host", "192.0.2.1");

        assertThat(problems())
                .singleElement()
                .asString()
                .startsWith(
                        "concord.cluster.host puts this node at 192.0.2.1:7800, where other machines can reach it, but TLS"
                                + " between the members is not configured; set concord.cluster.tls.certificate");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "127.0.0.2"})
    void multicast_needs_the_address_of_one_interface(String host) {
        properties.put("concord.cluster.discovery", "multicast");
        assertThat(read().raft().discovery()).isEqualTo(new Discovery.Multicast());

        properties.put("concord.cluster.host", host);

        assertThat(problems())
                .anyMatch(problem -> problem.contains("one network interface, but this node has " + host));
    }

    @Test
    void multicast_on_a_network_needs_tls_and_no_advertised_address() {
        properties.put("concord.cluster.discovery", "multicast");
        properties.put("concord.cluster.host", "192.0.2.1");
        assertThat(problems()).singleElement().asString().contains("TLS between the members is not configured");

        properties.put("concord.cluster.advertised-address", "192.0.2.9:7800");

        assertThat(problems()).anyMatch(problem -> problem.contains("remove concord.cluster.advertised-address"));
    }

    private void dns(String query) {
        properties.put("concord.cluster.discovery", "dns");
        properties.put("concord.cluster.dns.query", query);
    }

    private NodeConfig read() {
        return settings.read();
    }

    private List<String> problems() {
        return settings.problems();
    }
}
