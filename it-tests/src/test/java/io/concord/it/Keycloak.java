package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.layout.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A Keycloak on a free port of loopback, with the realm of {@code keycloak-realm.json}. Maven downloads it. */
final class Keycloak implements AutoCloseable {
    private static final String VERSION = "26.5.0";
    private static final String REALM = "/realms/staff";

    private final URI address = URI.create("http://127.0.0.1:" + new FreePorts().cluster());
    /** Stays between runs, because Keycloak builds itself at its first start. Its data is in memory. */
    private final Path directory = Path.of("target", "clusters", "keycloak").toAbsolutePath();

    private final Path home = directory.resolve("keycloak-" + VERSION);
    private final Path log = directory.resolve("log.txt");
    private final List<ServerProcess> started = new ArrayList<>();

    /** @param node the address to which a login may return */
    void start(URI node) throws IOException {
        Artifacts.unpack("org.keycloak:keycloak-quarkus-dist:" + VERSION + ":zip", directory);
        Files.deleteIfExists(log);
        Files.copy(
                Clusters.projectHome().resolve("it-tests/src/test/resources/keycloak-realm.json"),
                Files.createDirectories(home.resolve("data/import")).resolve("staff-realm.json"),
                StandardCopyOption.REPLACE_EXISTING);
        var variables = Map.of(
                "JAVA_HOME",
                System.getProperty("java.home"),
                "JAVA_OPTS",
                "-Xms256m -Xmx768m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dfile.encoding=UTF-8",
                "NODE",
                node.toString());
        started.add(ServerProcess.start(
                "Keycloak",
                "sh",
                home,
                log,
                variables,
                "bin/kc.sh",
                "start-dev",
                "--import-realm",
                "--db=dev-mem",
                "--http-host=" + address.getHost(),
                "--http-port=" + address.getPort()));
    }

    void awaitReady() {
        await().atMost(Clusters.START_TIMEOUT)
                .ignoreExceptions()
                .failFast(() -> {
                    assertThat(started).as(Files.readString(log)).allMatch(ServerProcess::isAlive);
                })
                .untilAsserted(() -> token("operator"));
    }

    String issuer() {
        return address + REALM;
    }

    String keysUri() {
        return issuer() + "/protocol/openid-connect/certs";
    }

    String tokenUri() {
        return issuer() + "/protocol/openid-connect/token";
    }

    /** The secrets have characters that a request must encode. */
    static String secret(String client) {
        return client + ": s+cret/%";
    }

    /** Returns a new token for the service account of a client. */
    String token(String client) throws IOException {
        var form = "grant_type=client_credentials&client_id=" + client + "&client_secret="
                + Client.encoded(secret(client));
        var answer = new Client(URI.create(tokenUri()), null)
                .send(
                        "POST",
                        "",
                        form.getBytes(StandardCharsets.UTF_8),
                        "Content-Type",
                        "application/x-www-form-urlencoded");
        assertThat(answer.statusCode()).as(Client.text(answer)).isEqualTo(200);
        return Client.json(answer).getString("access_token");
    }

    /** Adds a key that signs all further tokens. The old key stays in the key set. */
    void rotateKey() throws IOException {
        var answer = new Client(address, token("operator")).sendJson("POST", "/admin" + REALM + "/components", """
                {"name": "next", "providerId": "rsa-generated", "providerType": "org.keycloak.keys.KeyProvider",
                 "config": {"priority": ["200"]}}""");
        assertThat(answer.statusCode()).as(Client.text(answer)).isEqualTo(201);
    }

    @Override
    public void close() {
        // During the start, the JVM is a child of the script.
        started.forEach(server -> server.process().descendants().forEach(ProcessHandle::destroyForcibly));
        ServerProcess.close(started);
    }
}
