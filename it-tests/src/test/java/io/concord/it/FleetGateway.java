package io.concord.it;

import io.concord.cli.dev.layout.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The network between one instance and all members. Its faults are silent: neither side sees a connection end. */
final class FleetGateway implements AutoCloseable {
    private static final String INSTANCE = "instance";
    private static final String CLUSTER = "cluster";

    /** Longer than any cut, so only the client's own timeout ends an attempt. */
    private static final Duration DIAL_TIMEOUT = Duration.ofMinutes(1);

    private final Links links = new Links();
    private final List<URI> endpoints = new ArrayList<>();
    private final Relay relay;

    FleetGateway(List<URI> members) throws IOException {
        var loopback = InetAddress.getLoopbackAddress();
        relay = new Relay(links, Map.of(INSTANCE, new InetSocketAddress(loopback, 0)), DIAL_TIMEOUT);
        for (var member : members) {
            int port = new FreePorts().cluster();
            relay.open(CLUSTER, port, new InetSocketAddress(loopback, member.getPort()));
            endpoints.add(URI.create(member.toString().replace(":" + member.getPort(), ":" + port)));
        }
    }

    List<URI> endpoints() {
        return List.copyOf(endpoints);
    }

    /** Holds back the bytes of open and new connections until {@link #heal}. */
    void cut() {
        links.stall(INSTANCE, CLUSTER);
        links.stall(CLUSTER, INSTANCE);
    }

    void heal() {
        links.heal();
    }

    void dropConnections() {
        relay.dropConnections();
    }

    @Override
    public void close() throws IOException {
        relay.close();
    }
}
