package io.concord.server.raft.stack;

import io.concord.server.config.Discovery;
import io.concord.server.config.HostPort;
import io.concord.server.config.Loopback;
import io.concord.server.config.Member;
import io.concord.server.config.NodeConfig;
import java.io.UncheckedIOException;
import java.net.UnknownHostException;
import java.util.stream.Collectors;

/**
 * The XML element that replaces {@code ${concord.discovery}} in the stack file: the JGroups protocol by which members find each
 * other, with its settings.
 *
 * <p>Kubernetes uses DNS_PING, because it asks DNS for each search; TCPPING keeps the addresses from its start, and KUBE_PING
 * would need permissions and another port. The ids of the founders are always configured: DNS says how many nodes exist but not
 * which, so two halves could found the cluster twice.
 */
final class DiscoveryElement implements Discovery.Handler<String> {
    /** A multicast address for private use (RFC 2365). With the time to live 0, no packet leaves the machine anyway. */
    private static final String GROUP = "239.255.78.0";

    private static final int GROUP_PORT = 7800;

    private final NodeConfig config;

    private DiscoveryElement(NodeConfig config) {
        this.config = config;
    }

    static String of(NodeConfig config) {
        return config.raft().discovery().accept(new DiscoveryElement(config));
    }

    /** Returns the configured addresses of all members in the notation of JGroups. */
    static String listedHosts(NodeConfig config) {
        return config.members().stream()
                .map(Member::peerAddress)
                .flatMap(address -> address.map(DiscoveryElement::host).stream())
                .collect(Collectors.joining(","));
    }

    /** Escapes text for use as the value of an XML attribute. */
    static String escaped(String value) {
        return value.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
    }

    @Override
    public String listed(Discovery.Listed listed) {
        return "<TCPPING initial_hosts=\"" + escaped(listedHosts(config)) + "\" port_range=\"0\"/>";
    }

    @Override
    public String dns(Discovery.Dns dns) {
        return "<dns.DNS_PING dns_query=\"" + escaped(String.join(",", dns.names())) + "\" dns_record_type=\""
                + dns.recordType().name() + "\""
                + dns.server()
                        .map(server -> " dns_address=\"" + escaped(server) + "\"")
                        .orElse("")
                + "/>";
    }

    @Override
    public String multicast(Discovery.Multicast multicast) {
        if (!isOnLoopback()) {
            return "<" + LocalNetworkPing.class.getName() + "/>";
        }
        return "<MPING bind_addr=\"" + escaped(config.address().bareHost()) + "\" mcast_addr=\"" + GROUP
                + "\" mcast_port=\"" + GROUP_PORT + "\" ip_ttl=\"0\"/>";
    }

    private boolean isOnLoopback() {
        try {
            return Loopback.is(config.address().host());
        } catch (UnknownHostException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String host(HostPort address) {
        return address.bareHost() + "[" + address.port() + "]";
    }
}
