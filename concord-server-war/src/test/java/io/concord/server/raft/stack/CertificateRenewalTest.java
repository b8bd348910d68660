package io.concord.server.raft.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.server.TestAuthority;
import io.concord.server.certificates.CertificateSource;
import io.concord.server.certificates.ClusterTls;
import io.concord.server.certificates.TrustSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import org.jgroups.util.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sockets of the cluster port, while an operator replaces PEM files. */
class CertificateRenewalTest {
    private static final TestAuthority OLD = new TestAuthority("old");
    private static final TestAuthority NEW = new TestAuthority("new");

    private final Path directory;
    private final ClusterTls tls;
    private final SocketFactory sockets;
    private final ServerSocket port;

    CertificateRenewalTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        issue(OLD);
        tls = new ClusterTls(
                new CertificateSource.PemFiles(directory.resolve("tls.crt"), directory.resolve("tls.key")),
                new TrustSource.PemFile(trust(OLD)));
        sockets = new BoundedTls(tls).createSocketFactory();
        port = sockets.createServerSocket("test");
        port.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    @AfterEach
    void close() throws IOException {
        port.close();
    }

    @Test
    void both_ends_of_a_new_connection_show_the_renewed_certificate() throws Exception {
        connect(sockets);
        var renewed = issue(OLD);

        tls.reload();

        var session = connect(sockets);
        assertThat(session.getLocalCertificates()).startsWith(renewed);
        assertThat(session.getPeerCertificates()).startsWith(renewed);
    }

    @Test
    void files_that_do_not_fit_raise_the_alarm_and_change_nothing() throws Exception {
        var before = connect(sockets).getLocalCertificates();
        var renewed = issue(NEW);

        tls.reload();
        tls.reload();
        assertThat(tls.isFailing()).isTrue();
        assertThat(connect(sockets).getLocalCertificates()).isEqualTo(before);

        trust(NEW);
        tls.reload();
        assertThat(tls.isFailing()).isFalse();
        assertThat(connect(sockets).getLocalCertificates()).startsWith(renewed);
    }

    @Test
    void a_peer_of_a_removed_authority_cannot_resume_its_session() throws Exception {
        var peer = new BoundedTls(OLD.certificates(directory, "peer", NEW)).createSocketFactory();
        connect(peer);

        issue(NEW);
        trust(NEW);
        tls.reload();

        assertThatThrownBy(() -> connect(peer)).isInstanceOf(SSLHandshakeException.class);
    }

    private X509Certificate issue(TestAuthority authority) {
        return authority.pem(
                directory.resolve("tls.crt"),
                directory.resolve("tls.key"),
                Instant.now().plusSeconds(3600));
    }

    private Path trust(TestAuthority authority) throws IOException {
        return Files.writeString(directory.resolve("ca.crt"), authority.authority());
    }

    /** Returns the server's session. The client reads a byte, and with it the ticket for a later session. */
    private SSLSession connect(SocketFactory from) throws Exception {
        try (var client = from.createSocket("test")) {
            client.setSoTimeout(0);
            client.connect(port.getLocalSocketAddress());
            var read = new FutureTask<>(() -> client.getInputStream().read());
            new Thread(read).start();
            try (var server = (SSLSocket) port.accept()) {
                server.getOutputStream().write(7);
                assertThat(read.get()).isEqualTo(7);
                return server.getSession();
            }
        }
    }
}
