package io.concord.server.http.warmup;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * A port of this node for clients.
 *
 * @param host as configured, so it may stand for all addresses
 * @param certificate the only one to trust; empty for plain HTTP
 */
public record OwnPort(String host, int port, Optional<X509Certificate> certificate) {
    private static final int TIMEOUT_MILLIS = 60_000;
    private static final Set<String> EVERY_ADDRESS = Set.of("*", "0.0.0.0", "::", "[::]");

    /** @throws java.net.ConnectException if the port is not open */
    Socket connect() throws IOException {
        var address = EVERY_ADDRESS.contains(host) ? InetAddress.getLoopbackAddress() : InetAddress.getByName(host);
        var socket = new Socket(Proxy.NO_PROXY);
        try {
            socket.connect(new InetSocketAddress(address, port), TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.setTcpNoDelay(true);
            return certificate.isEmpty()
                    ? socket
                    : trusting(certificate.get())
                            .getSocketFactory()
                            .createSocket(socket, address.getHostAddress(), port, true);
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static SSLContext trusting(X509Certificate own) throws IOException {
        try {
            var store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setCertificateEntry("own", own);
            var trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }
}
