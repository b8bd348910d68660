package io.concord.cli.dev.layout;

import io.concord.cli.console.CommandFailure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * A port that a node needs.
 *
 * @param nodeId the node
 * @param purpose the use of the port, as words in a message
 * @param port the port on loopback
 * @param option the command line option that changes the port
 */
record PortUse(String nodeId, String purpose, int port, String option) {
    private static final int CONNECT_TIMEOUT_MILLIS = 200;

    /** Throws {@link CommandFailure} if another process listens on the port. */
    void requireFree() {
        if (!isFree(port)) {
            throw CommandFailure.local("port " + port + " is in use by another process; node " + nodeId
                    + " needs it for "
                    + purpose + ". Stop that process (lsof -i :" + port + "), or choose other ports with " + option
                    + " BASE");
        }
    }

    /** Returns whether the loopback port is free now. Another process may still take it later. */
    static boolean isFree(int port) {
        return canListen(port) && !answers(port);
    }

    private static boolean canListen(int port) {
        try (var socket = new ServerSocket()) {
            // Like the server, ignores connections in TIME_WAIT that a recently stopped node left behind.
            socket.setReuseAddress(true);
            socket.bind(loopback(port));
            return true;
        } catch (IOException busy) {
            return false;
        }
    }

    /**
     * Returns whether a process accepts connections on the port. Needed on macOS, where a process can bind loopback although
     * another one listens on all addresses.
     */
    private static boolean answers(int port) {
        try (var socket = new Socket()) {
            socket.connect(loopback(port), CONNECT_TIMEOUT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }
}
