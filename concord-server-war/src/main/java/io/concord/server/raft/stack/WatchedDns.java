package io.concord.server.raft.stack;

import io.concord.server.raft.member.NoticeLimit;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jgroups.Address;
import org.jgroups.protocols.dns.DNSResolver;
import org.jgroups.protocols.dns.DNS_PING;
import org.jgroups.stack.IpAddress;
import org.jgroups.stack.ProtocolStack;

/**
 * Looks up members in DNS, with three additions to JGroups. It warns the operator if DNS has no records. It uses the last known
 * addresses until DNS has new ones. Without TLS it returns only addresses of this machine, because every process that answers
 * there is taken for a member.
 *
 * <p>A search asks DNS on a thread of JGroups, which an unresponsive DNS server holds for seconds.
 */
final class WatchedDns implements DNSResolver {
    private static final System.Logger LOG = System.getLogger(WatchedDns.class.getName());

    private final DNSResolver dns;
    private final boolean encrypted;
    private final Map<String, List<Address>> last = new ConcurrentHashMap<>();
    private final NoticeLimit notices = new NoticeLimit();

    WatchedDns(DNSResolver dns, boolean encrypted) {
        this.dns = dns;
        this.encrypted = encrypted;
    }

    /** Replaces the DNS lookup of a stack, if the stack has one. */
    static void watch(ProtocolStack stack, boolean encrypted) {
        DNS_PING protocol = stack.findProtocol(DNS_PING.class);
        if (protocol != null) {
            protocol.dnsResolver(new WatchedDns(protocol.dnsResolver(), encrypted));
        }
    }

    @Override
    public List<Address> resolveIps(String name, DNSRecordType type) {
        var found = dns.resolveIps(name, type);
        if (found.isEmpty()) {
            var known = last.getOrDefault(name, List.of());
            warn("DNS has no " + type + " records for '" + name + "'; "
                    + (known.isEmpty()
                            ? "this node finds no members by this name"
                            : "it uses the last known addresses: " + known));
            return known;
        }
        var allowed = found.stream().filter(this::isAllowed).toList();
        if (allowed.size() < found.size()) {
            warn("DNS returned for '" + name + "' " + found
                    + "; without TLS between the members this node contacts loopback addresses" + " alone");
        }
        last.put(name, allowed);
        return allowed;
    }

    @Override
    public void close() {
        dns.close();
    }

    private boolean isAllowed(Address address) {
        return encrypted
                || (address instanceof IpAddress place && place.getIpAddress().isLoopbackAddress());
    }

    private void warn(String notice) {
        if (notices.isNew(notice)) {
            LOG.log(Level.WARNING, notice);
        }
    }
}
