package io.concord.server;

import io.concord.server.certificates.CertificateFileException;
import io.concord.server.certificates.CertificateSource;
import io.concord.server.config.ConfigKey;
import io.concord.server.config.HttpsSettings;
import io.concord.server.http.warmup.OwnPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.cert.X509Certificate;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/**
 * The ports for clients. Open Liberty opens them after the application has started, and would keep running
 * without a port that it cannot open.
 */
final class ClientPorts {
    private static final int DISABLED = -1;

    private ClientPorts() {}

    /**
     * Opens and closes the ports for HTTP and HTTPS.
     *
     * @throws UncheckedIOException if one of them cannot be opened, for example because another process uses it
     */
    static void requireFree(Config config) {
        requireFree(config, ConfigKey.HTTP_HOST, ConfigKey.HTTP_PORT);
        requireFree(config, ConfigKey.HTTPS_HOST, ConfigKey.HTTPS_PORT);
    }

    /** Returns the HTTPS port if it has the operator's certificate and demands none from clients; otherwise the plain port. */
    static Optional<OwnPort> forWarmUp(Config config, HttpsSettings https) {
        return https.certificate()
                .filter(source ->
                        !value(config, ConfigKey.HTTPS_CLIENT_AUTHENTICATION).equals("required"))
                .flatMap(ClientPorts::certificate)
                .flatMap(own -> port(config, ConfigKey.HTTPS_HOST, ConfigKey.HTTPS_PORT, Optional.of(own)))
                .or(() -> port(config, ConfigKey.HTTP_HOST, ConfigKey.HTTP_PORT, Optional.empty()));
    }

    private static Optional<X509Certificate> certificate(CertificateSource source) {
        try {
            return Optional.of(source.read().chain().get(0));
        } catch (CertificateFileException beingRenewed) {
            return Optional.empty();
        }
    }

    private static Optional<OwnPort> port(
            Config config, ConfigKey host, ConfigKey port, Optional<X509Certificate> certificate) {
        return Optional.of(new OwnPort(value(config, host), Integer.parseInt(value(config, port)), certificate))
                .filter(own -> own.port() != DISABLED);
    }

    private static void requireFree(Config config, ConfigKey hostKey, ConfigKey portKey) {
        var host = value(config, hostKey);
        var port = Integer.parseInt(value(config, portKey));
        if (port == DISABLED) {
            return;
        }
        try (var socket = new ServerSocket()) {
            // Like Open Liberty, ignores connections in TIME_WAIT that a recently stopped node left behind.
            socket.setReuseAddress(true);
            socket.bind(host.equals("*") ? new InetSocketAddress(port) : new InetSocketAddress(host, port));
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "this node cannot listen at " + host + ", port " + port + ": " + e.getMessage()
                            + "; stop the process that uses the port, or change " + hostKey.key() + " or "
                            + portKey.key(),
                    e);
        }
    }

    private static String value(Config config, ConfigKey key) {
        return config.getOptionalValue(key.key(), String.class)
                .filter(text -> !text.isBlank())
                .or(key::defaultValue)
                .orElseThrow()
                .trim();
    }
}
