package io.concord.cli.dev.layout;

import io.concord.cli.console.CommandFailure;
import java.net.URI;
import java.util.List;

/**
 * One node of a local cluster: its id and the loopback ports it listens on.
 *
 * @param id the node's name, such as {@code n1}; it also names the node's directory
 * @param httpPort port for HTTP; the port for HTTPS is 363 higher (9443 for 9080)
 * @param clusterPort port for the other members
 */
public record NodeLayout(String id, int httpPort, int clusterPort) {
    /** The only address that a local cluster listens on. */
    public static final String HOST = "127.0.0.1";

    static final int HTTPS_OFFSET = 363;
    private static final int PORT_MAX = 65535;

    /** Refuses an id that could point outside the directory of the nodes, and ports that are out of range. */
    public NodeLayout {
        if (!id.matches("[a-z0-9][a-z0-9-]{0,31}")) {
            throw CommandFailure.local("node id '" + id + "' is not allowed: use up to 32 of a-z, 0-9 and '-'");
        }
        requirePort(id, "HTTP port", httpPort, PORT_MAX - HTTPS_OFFSET);
        requirePort(id, "cluster port", clusterPort, PORT_MAX);
    }

    /** Returns the HTTP endpoint of the node, without a trailing slash. */
    public URI endpoint() {
        return URI.create("http://" + HOST + ":" + httpPort);
    }

    /** Returns the port for HTTPS, where the node uses a self-signed certificate. */
    public int httpsPort() {
        return httpPort + HTTPS_OFFSET;
    }

    /** Returns this node as an element of {@code CONCORD_CLUSTER_MEMBERS}. */
    public String member() {
        return id + "=" + HOST + ":" + clusterPort;
    }

    /** Throws {@link CommandFailure} if another process listens on a port of the node. */
    public void requireFreePorts() {
        ports().forEach(PortUse::requireFree);
    }

    /** Returns every port that must be free before this node starts. */
    List<PortUse> ports() {
        return List.of(
                http(),
                new PortUse(id, "HTTPS, HTTP port + " + HTTPS_OFFSET, httpsPort(), "--http-port"),
                new PortUse(id, "the cluster", clusterPort, "--cluster-port"));
    }

    PortUse http() {
        return new PortUse(id, "HTTP", httpPort, "--http-port");
    }

    private static void requirePort(String id, String what, int port, int max) {
        if (port < 1 || port > max) {
            throw CommandFailure.local(what + " of node " + id + " is " + port + "; it must be 1 to " + max);
        }
    }
}
