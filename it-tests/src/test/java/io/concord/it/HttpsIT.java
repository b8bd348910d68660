package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.Callable;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the HTTPS port with an operator's own certificate, which changes while the server runs. */
@ExtendWith(SecuredServer.Shared.class)
@BesideSharedCluster
@Tag("wide")
class HttpsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int SERVER_SAYS_HELLO = 0x16;

    private final SecuredServer server;

    HttpsIT(SecuredServer server) {
        this.server = server;
    }

    @BeforeEach
    void install_a_valid_certificate() throws Exception {
        var serial = server.replaceCertificate("CN=good");
        await().atMost(TIMEOUT).until(() -> served().equals(serial));
    }

    @Test
    void a_client_that_trusts_the_authority_is_served() throws Exception {
        var client = Client.overHttps(server.authority.trusting(), server.port(), server.token(TokenGroup.ADMIN));

        assertThat(client.put("https", "value").statusCode()).isEqualTo(201);
    }

    @Test
    void a_caller_waits_for_a_lock_only_while_it_is_connected() throws Exception {
        var token = server.token(TokenGroup.ADMIN);
        var client = Client.overHttps(server.authority.trusting(), server.port(), token);
        Callable<Integer> waiting = () -> Client.json(client.send("GET", "/v1/locks/tls", null))
                .getJsonArray("waiting")
                .size();
        var held = Client.json(client.post("/v1/locks/tls?ttl=5m"));
        assertThat(Client.code(client.post("/v1/locks/tls?wait=1s"))).isEqualTo("lock-held");

        try (var socket = connect()) {
            var head =
                    "POST /v1/locks/tls?wait=60s HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\nAuthorization: Bearer "
                            + token;
            socket.getOutputStream().write((head + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            await().atMost(TIMEOUT).until(waiting, count -> count == 1);
        }

        await().atMost(TIMEOUT).until(waiting, count -> count == 0);
        assertThat(client.send("DELETE", "/v1/locks/tls?token=" + held.get("token"), null)
                        .statusCode())
                .isEqualTo(204);
    }

    @Test
    void new_connections_get_the_new_certificate_and_open_ones_continue() throws Exception {
        var before = served();
        var client = Client.overHttps(server.authority.trusting(), server.port(), server.token(TokenGroup.ADMIN));
        try (var watch = Watch.start(client, "/v1/watch?prefix=rotated");
                var kept = connect()) {
            assertThat(ask(kept)).startsWith("HTTP/1.1 200");

            var serial = server.replaceCertificate("CN=second");
            await().atMost(TIMEOUT).until(() -> served().equals(serial));

            assertThat(serial).isNotEqualTo(before);
            assertThat(ask(kept)).startsWith("HTTP/1.1 200");
            assertThat(client.put("rotated", "value").statusCode()).isIn(200, 201);
            await().atMost(TIMEOUT).until(() -> !watch.commits().isEmpty());
            assertThat(watch.hasEnded()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"junk", ""})
    void a_broken_certificate_file_raises_an_alarm_and_the_old_certificate_stays(String content) throws Exception {
        var before = served();
        var logs = new LogFiles(server.files());

        Files.writeString(server.certificate(), content);

        await().atMost(TIMEOUT).until(() -> metric("concord_certificate_reload_failed") == 1);
        assertThat(served()).isEqualTo(before);
        assertThat(logs.news())
                .anyMatch(line -> line.contains("the certificate of the HTTPS port changed and cannot be used"));
        var serial = server.replaceCertificate("CN=repaired");
        await().atMost(TIMEOUT).until(() -> served().equals(serial));
        assertThat(metric("concord_certificate_reload_failed")).isZero();
    }

    @Test
    void a_key_that_does_not_match_its_certificate_is_not_used() throws Exception {
        var before = served();

        server.authority.pem(server.key().resolveSibling("other.pem"), server.key(), "CN=other");

        await().atMost(TIMEOUT).until(() -> metric("concord_certificate_reload_failed") == 1);
        assertThat(served()).isEqualTo(before);
    }

    @Test
    void metrics_report_when_the_certificates_expire() throws Exception {
        assertThat(metric("concord_certificate_expiry_seconds", "port=\"https\""))
                .isBetween(86_400 * 30 - 6_400.0, 86_400 * 30.0);
        assertThat(metric("concord_certificate_expiry_seconds", "port=\"cluster\""))
                .isGreaterThan(86_400 * 800.0);
    }

    @Test
    void versions_older_than_tls_1_2_are_refused() throws Exception {
        assertThat(answer(hello("0303", "c02b", "000a00040002001700" + "0d000400020403")))
                .isEqualTo(SERVER_SAYS_HELLO);

        assertThat(answer(hello("0302", "c009c0130035002f", "000a000400020017")))
                .isNotEqualTo(SERVER_SAYS_HELLO);
        assertThat(answer(hello("0301", "c009c0130035002f", "000a000400020017")))
                .isNotEqualTo(SERVER_SAYS_HELLO);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void tls_1_2_and_1_3_are_accepted(String version) throws Exception {
        try (var socket = connect()) {
            socket.setEnabledProtocols(new String[] {version});

            socket.startHandshake();

            assertThat(socket.getSession().getProtocol()).isEqualTo(version);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256", "TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA"})
    void ciphers_without_authenticated_encryption_are_refused(String cipher) throws Exception {
        try (var socket = connect()) {
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.setEnabledCipherSuites(new String[] {cipher});

            assertThatThrownBy(socket::startHandshake).isInstanceOf(SSLHandshakeException.class);
        }
    }

    /** Sends a ClientHello and returns the type of the first TLS record of the server; -1 if it closed the connection. */
    private int answer(byte[] hello) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.setSoTimeout(30_000);
            socket.getOutputStream().write(hello);
            return socket.getInputStream().read();
        } catch (SocketException closed) {
            return -1;
        }
    }

    /** Returns a ClientHello for a single TLS version. The arguments are hexadecimal. */
    private static byte[] hello(String version, String suites, String extensions) {
        var body = version + "00".repeat(32) + "00" + length(suites, 4) + suites + "0100" + length(extensions, 4)
                + extensions;
        var hello = "01" + length(body, 6) + body;
        return HexFormat.of().parseHex("160301" + length(hello, 4) + hello);
    }

    private static String length(String hexadecimal, int digits) {
        return HexFormat.of().toHexDigits(hexadecimal.length() / 2, digits);
    }

    private BigInteger served() throws Exception {
        try (var socket = connect()) {
            socket.startHandshake();
            return ((X509Certificate) socket.getSession().getPeerCertificates()[0]).getSerialNumber();
        }
    }

    private SSLSocket connect() throws IOException, GeneralSecurityException {
        var socket =
                (SSLSocket) server.authority.trusting().getSocketFactory().createSocket("127.0.0.1", server.port());
        socket.setSoTimeout(30_000);
        return socket;
    }

    /** Sends a request on a connection that stays open, and returns the head of the response. */
    private static String ask(SSLSocket socket) throws IOException {
        socket.getOutputStream()
                .write("GET /health/live HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        return head(socket.getInputStream());
    }

    /** Reads a whole response, which must have a Content-Length, and returns its head. */
    private static String head(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.read());
        }
        var length = head.toString().split("(?i)content-length: ", 2)[1].split("\r\n", 2)[0];
        in.readNBytes(Integer.parseInt(length));
        return head.toString();
    }

    private double metric(String name) throws IOException, GeneralSecurityException {
        return metric(name, "");
    }

    private double metric(String name, String label) throws IOException, GeneralSecurityException {
        var scraped =
                Client.text(Client.overHttps(server.authority.trusting(), server.port(), server.token(TokenGroup.ADMIN))
                        .send("GET", "/metrics", null));
        return scraped.lines()
                .filter(line -> line.startsWith(name) && line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .findFirst()
                .orElseThrow(() -> new AssertionError(name + " is not in " + scraped));
    }
}
