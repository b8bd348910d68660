package io.concord.server.config;

import java.util.Optional;

/**
 * A member of the cluster as configured by the operator.
 *
 * @param id the node's id, unique in the cluster; never changes
 * @param address of its cluster port; empty if the other members find it by discovery
 * @param advertised the address that is forwarded to the cluster port, such as a container's published port; known only for this node
 * @param addedLater whether the bootstrap file says that this member joins after the founding
 */
public record Member(String id, Optional<HostPort> address, Optional<HostPort> advertised, boolean addedLater) {
    public Member(String id, Optional<HostPort> address, Optional<HostPort> advertised) {
        this(id, address, advertised, false);
    }

    public Member(String id, Optional<HostPort> address) {
        this(id, address, Optional.empty());
    }

    public Member(String id, String host, int port) {
        this(id, Optional.of(new HostPort(host, port)));
    }

    /** Returns the address to which the other members connect. */
    public Optional<HostPort> peerAddress() {
        return advertised.or(() -> address);
    }
}
