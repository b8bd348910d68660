package io.concord.transport.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.concord.settings.TlsSettings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Logger LOG = Logger.getLogger(Tls.class.getName());
    private static TestCertificates old;
    private static TestCertificates next;

    private final List<HttpsServer> servers = new ArrayList<>();
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private Path authorities;
    private Path keystore;

    @BeforeAll
    static void createCertificates(@TempDir Path directory) throws Exception {
        old = TestCertificates.make(directory, "ip:127.0.0.1");
        next = TestCertificates.make(directory, "ip:127.0.0.1,dns:next");
    }

    @BeforeEach
    void copyFiles(@TempDir Path directory) throws IOException {
        authorities = Files.copy(old.pem(), directory.resolve("ca.crt"));
        keystore = Files.copy(old.keystore(), directory.resolve("client.p12"));
        LOG.setFilter(line -> line.getLevel().equals(Level.WARNING)
                && line.getMessage().contains(directory.toString())
                && warnings.add(line.getMessage()));
    }

    @AfterEach
    void stop() {
        LOG.setFilter(null);
        servers.forEach(server -> server.stop(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster", "identity provider", "command line"})
    void a_running_client_follows_the_replacement_of_the_authority(String use) throws Exception {
        var context = switch (use) {
            case "cluster" -> context(pem());
            case "identity provider" -> Tls.alsoTrusting(pem());
            default -> Tls.trusting(authorities);
        };
        var client = client(context);
        var before = server(old, false);
        var after = server(next, false);

        Files.writeString(authorities, Files.readString(old.pem()) + Files.readString(next.pem()));
        try (var socket = (SSLSocket) context.getSocketFactory().createSocket(after.getHost(), after.getPort())) {
            socket.startHandshake();
        }
        call(client, before);

        Files.write(authorities, Files.readAllBytes(next.pem()));
        call(client, after);
        assertThatIOException().isThrownBy(() -> call(client, before)).isInstanceOf(SSLHandshakeException.class);
        assertThat(warnings).isEmpty();
    }

    @Test
    void a_running_client_presents_its_new_certificate() throws Exception {
        Files.write(authorities, Files.readAllBytes(next.pem()));
        var client = client(context(pem()));

        Files.write(keystore, Files.readAllBytes(next.keystore()));

        call(client, server(next, true));
    }

    @Test
    void a_broken_truststore_leaves_the_last_content_in_use_until_it_is_repaired() throws Exception {
        var client = client(context(pem()));
        var server = server(old, false);
        var added = Files.readString(next.pem());

        for (var broken : List.of(added.substring(0, 200), "", added + added.substring(0, 200))) {
            Files.writeString(authorities, broken);
            call(client, server);
        }
        Files.delete(authorities);
        call(client, server);
        call(client, server);
        Files.writeString(authorities, added);
        call(client, server(next, false));

        assertThat(warnings)
                .hasSize(4)
                .allSatisfy(line -> assertThat(line).contains(authorities + " cannot be used as PEM", "stays in use"));
    }

    @Test
    void a_half_written_or_emptied_key_store_leaves_the_last_content_in_use() throws Exception {
        var client = client(context(pkcs12()));
        var server = server(old, true);
        var empty = KeyStore.getInstance("PKCS12");
        empty.load(null, null);
        var emptied = new ByteArrayOutputStream();
        empty.store(emptied, TestCertificates.PASSWORD.toCharArray());

        for (var broken : List.of(Arrays.copyOf(Files.readAllBytes(next.keystore()), 300), emptied.toByteArray())) {
            Files.write(keystore, broken);
            call(client, server);
        }

        assertThat(String.join("\n", warnings)).contains("is incomplete", "no certificate", "no private key");
    }

    private TlsSettings.Store pem() {
        return new TlsSettings.Store(authorities, TlsSettings.PEM, Optional.empty());
    }

    private TlsSettings.Store pkcs12() {
        return new TlsSettings.Store(keystore, "PKCS12", Optional.of(TestCertificates.PASSWORD));
    }

    private SSLContext context(TlsSettings.Store truststore) {
        return Tls.context(new TlsSettings(Optional.of(truststore), Optional.of(pkcs12())))
                .orElseThrow();
    }

    private static HttpClient client(SSLContext context) {
        return HttpClients.builder(PATIENCE, Optional.of(context)).build();
    }

    private static void call(HttpClient client, URI server) throws IOException, InterruptedException {
        var request = HttpRequest.newBuilder(server).timeout(PATIENCE).build();
        var response = client.send(request, HttpResponse.BodyHandlers.discarding());
        assertThat(response.statusCode()).isEqualTo(200);
    }

    /** Starts a server that closes each connection after one answer. */
    private URI server(TestCertificates certificates, boolean isMutual) throws Exception {
        var server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        servers.add(server);
        server.setHttpsConfigurator(new HttpsConfigurator(certificates.mutualContext()) {
            @Override
            public void configure(HttpsParameters parameters) {
                var tls = getSSLContext().getDefaultSSLParameters();
                tls.setNeedClientAuth(isMutual);
                parameters.setSSLParameters(tls);
            }
        });
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        return URI.create("https://127.0.0.1:" + server.getAddress().getPort() + "/");
    }
}
