package io.concord.server.config;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;

/** Checks that a cluster port without TLS listens on loopback only: every client that reaches such a port can do everything. */
final class ClusterPortRule {
    private final Member self;
    private final ConfigKey setting;
    private final HostPort address;
    private final ConfigValues values;

    private ClusterPortRule(Member self, ConfigKey setting, HostPort address, ConfigValues values) {
        this.self = self;
        this.setting = setting;
        this.address = address;
        this.values = values;
    }

    /**
     * Reports a port without TLS that other machines can reach, multicast on an address where it cannot work, and an unknown
     * host.
     */
    static void check(Member self, boolean encrypted, Discovery discovery, ConfigValues values) {
        self.address()
                .map(address -> new ClusterPortRule(self, OwnAddress.hostSetting(values), address, values))
                .ifPresent(rule -> rule.check(encrypted, discovery instanceof Discovery.Multicast));
        self.advertised()
                .map(address -> new ClusterPortRule(self, ConfigKey.CLUSTER_ADVERTISED_ADDRESS, address, values))
                .ifPresent(rule -> rule.check(encrypted, false));
    }

    private void check(boolean encrypted, boolean multicast) {
        try {
            if (!encrypted && !Loopback.is(address.host())) {
                values.problems()
                        .add(setting.key() + " puts this node at " + address
                                + ", where other machines can reach it, but TLS between the members is not configured; set "
                                + ClusterTlsReader.keys() + ", or use a loopback address");
            }
            if (multicast && !canMulticast()) {
                values.problem(
                        ConfigKey.CLUSTER_DISCOVERY,
                        Discovery.Multicast.METHOD,
                        "it needs the address of one network interface, but this node has " + address
                                + "; set concord.cluster.host to such an address, or use dns or static");
            }
            if (multicast && self.advertised().isPresent() && !Loopback.is(address.host())) {
                values.problem(
                        ConfigKey.CLUSTER_DISCOVERY,
                        Discovery.Multicast.METHOD,
                        "it does not reach through published ports or NAT; remove concord.cluster.advertised-address, or use dns or static");
            }
        } catch (UnknownHostException e) {
            values.temporaryProblem(
                    setting,
                    setting == ConfigKey.CLUSTER_MEMBERS ? self.id() + "=" + address : values.value(setting),
                    "it must be a host name that this machine can resolve");
        }
    }

    /** Accepts a network address that the machine lacks, because the channel reports that as a temporary problem. */
    private boolean canMulticast() throws UnknownHostException {
        try {
            return Loopback.is(address.host())
                    ? NetworkInterface.getByInetAddress(InetAddress.getByName(address.host())) != null
                    : !address.isWildcard();
        } catch (SocketException e) {
            return false;
        }
    }
}
