package io.concord.server.raft.stack;

import io.concord.server.certificates.ClusterTls;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.jgroups.util.DefaultSocketFactory;
import org.jgroups.util.SocketFactory;
import org.jgroups.util.TLS;
import org.jgroups.util.TLSClientAuth;
import org.jgroups.util.Util;

/**
 * Mutual TLS 1.3 with a time limit for handshakes. JGroups waits for a handshake without a limit and holds a lock that every new connection
 * of the member needs, so that one hanging peer would block all others.
 */
final class BoundedTls extends TLS {
    private static final int HANDSHAKE_MILLIS_MAX = 1_000;

    private final ClusterTls certificates;

    BoundedTls(ClusterTls certificates) {
        this.certificates = certificates;
        enabled(true).setProtocols(new String[] {"TLSv1.3"}).setClientAuth(TLSClientAuth.NEED);
    }

    /** Returns a factory that gives each connection of the transport the certificates of that moment. */
    @Override
    public SocketFactory createSocketFactory() {
        var factory = new DefaultSocketFactory(certificates.context()) {
            @Override
            public Socket createSocket(String service) throws IOException {
                var socket = certificates.context().getSocketFactory().createSocket();
                bound(socket);
                return socket;
            }

            @Override
            public ServerSocket createServerSocket(String service) throws IOException {
                return new ServerSocket() {
                    @Override
                    public Socket accept() throws IOException {
                        return encrypt(super.accept());
                    }
                };
            }
        };
        // A protocol of an operator's own stack can call the other methods.
        factory.setSocketConfigurator(BoundedTls::bound);
        factory.setServerSocketConfigurator(socket -> ((SSLServerSocket) socket).setSSLParameters(serverParameters()));
        return factory;
    }

    private Socket encrypt(Socket accepted) throws IOException {
        var socket = (SSLSocket) certificates.context().getSocketFactory().createSocket(accepted, null, true);
        socket.setSSLParameters(serverParameters());
        return socket;
    }

    private SSLParameters serverParameters() {
        var parameters = new SSLParameters(null, getProtocols());
        parameters.setNeedClientAuth(true);
        return parameters;
    }

    /** Limits the peer's silence during the handshake. An established connection may be silent for any time. */
    private static void bound(Socket socket) {
        limitReadTime(socket, HANDSHAKE_MILLIS_MAX);
        if (socket instanceof SSLSocket encrypted) {
            encrypted.addHandshakeCompletedListener(done -> limitReadTime(done.getSocket(), 0));
        }
    }

    /**
     * Sets the read timeout of a socket; 0 means none. Closes a socket that refuses it, because a read might then wait forever.
     */
    static void limitReadTime(Socket socket, int millis) {
        try {
            socket.setSoTimeout(millis);
        } catch (SocketException e) {
            Util.close(socket);
        }
    }
}
