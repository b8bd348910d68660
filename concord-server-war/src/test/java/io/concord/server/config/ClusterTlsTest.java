package io.concord.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.server.TestAuthority;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings for the certificates between the members. Without them, the cluster port must be on loopback. */
class ClusterTlsTest {
    private static final Path WORK = Path.of("target/cluster-tls-test").toAbsolutePath();
    private static final TestAuthority AUTHORITY = new TestAuthority("cluster");
    private static final Path KEYSTORE = AUTHORITY.keystore(WORK.resolve("n1.p12"), "n1");
    private static final Path TRUSTSTORE = AUTHORITY.truststore(WORK.resolve("authority.p12"));

    private final TestSettings settings = new TestSettings(WORK);
    private final Map<String, String> properties = settings.properties();

    @BeforeEach
    void a_reachable_member_with_certificates() {
        properties.put("concord.node.id", "n1");
        properties.put("concord.cluster.members", "n1=192.0.2.1:7800,n2=192.0.2.2:7800");
        properties.put("concord.auth.enabled", "false");
        properties.put("concord.cluster.tls.keystore", KEYSTORE.toString());
        properties.put("concord.cluster.tls.keystore-password", TestAuthority.PASSWORD);
        properties.put("concord.cluster.tls.truststore", TRUSTSTORE.toString());
        properties.put("concord.cluster.tls.truststore-password", TestAuthority.PASSWORD);
    }

    @Test
    void matching_certificates_are_accepted() {
        var tls = read().tls().orElseThrow();

        assertThat(tls.own().files()).containsExactly(KEYSTORE);
        assertThat(tls.trusted().file()).isEqualTo(TRUSTSTORE);
    }

    @Test
    void pem_files_replace_both_stores_whose_passwords_may_stay() throws IOException {
        var end = Instant.now().plusSeconds(3600).truncatedTo(ChronoUnit.SECONDS);
        AUTHORITY.pem(WORK.resolve("tls.crt"), WORK.resolve("tls.key"), end);
        properties.put(
                "concord.cluster.tls.certificate", WORK.resolve("tls.crt").toString());
        properties.put("concord.cluster.tls.key", WORK.resolve("tls.key").toString());
        properties.remove("concord.cluster.tls.keystore");

        assertThat(problems())
                .satisfiesExactly(
                        problem -> assertThat(problem)
                                .startsWith("concord.cluster.tls.truststore is")
                                .contains("either PKCS12 or PEM"),
                        problem -> assertThat(problem).startsWith("concord.cluster.tls.authorities is not set"));

        properties.remove("concord.cluster.tls.truststore");
        var authorities = Files.writeString(WORK.resolve("ca.crt"), new TestAuthority("other").authority());
        properties.put("concord.cluster.tls.authorities", authorities.toString());
        assertThat(problems()).singleElement().asString().contains("would refuse its certificate");

        Files.writeString(authorities, AUTHORITY.authority(), StandardOpenOption.APPEND);
        assertThat(read().tls().orElseThrow().end()).isEqualTo(end);
    }

    @Test
    void a_password_can_be_in_a_file() throws IOException {
        var file = Files.writeString(WORK.resolve("password"), TestAuthority.PASSWORD + "\n");
        properties.remove("concord.cluster.tls.keystore-password");
        properties.put("concord.cluster.tls.keystore-password-file", file.toString());

        assertThat(read().tls()).isPresent();

        properties.put("concord.cluster.tls.keystore-password", TestAuthority.PASSWORD);
        assertThat(problems())
                .containsExactly("both concord.cluster.tls.keystore-password and"
                        + " concord.cluster.tls.keystore-password-file are set; set one of them");
    }

    /** As editors and shells of Windows save it. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_password_file_may_begin_with_a_byte_order_mark(String charset) throws IOException {
        var file = Files.write(
                WORK.resolve("password"),
                ("\ufeff" + TestAuthority.PASSWORD + "\r\n").getBytes(Charset.forName(charset)));
        properties.remove("concord.cluster.tls.keystore-password");
        properties.put("concord.cluster.tls.keystore-password-file", file.toString());

        assertThat(read().tls()).isPresent();
    }

    @Test
    void a_missing_password_file_is_named_in_the_problem() {
        properties.remove("concord.cluster.tls.keystore-password");
        properties.put("concord.cluster.tls.keystore-password-file", "/nowhere/password");

        assertThat(problems())
                .contains(
                        "concord.cluster.tls.keystore-password-file is '/nowhere/password'; this server cannot read the"
                                + " file");
    }

    @Test
    void the_configuration_as_text_contains_no_passwords() {
        assertThat(read()).asString().contains(KEYSTORE.toString()).doesNotContain(TestAuthority.PASSWORD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"192.0.2.1", "0.0.0.0", "[2001:db8::1]"})
    void a_reachable_port_without_certificates_is_refused(String host) {
        withoutTls();
        properties.put("concord.cluster.members", "n1=" + host + ":7800");

        assertThat(problems())
                .containsExactly("concord.cluster.members puts this node at " + host
                        + ":7800, where other machines can reach it, but TLS between the members is not configured; set"
                        + " concord.cluster.tls.certificate, concord.cluster.tls.key, concord.cluster.tls.authorities"
                        + " (or concord.cluster.tls.keystore, concord.cluster.tls.keystore-password,"
                        + " concord.cluster.tls.truststore, concord.cluster.tls.truststore-password),"
                        + " or use a loopback address");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.8.8.8", "[::1]", "localhost"})
    void a_loopback_port_without_certificates_is_allowed(String host) {
        withoutTls();
        properties.put("concord.cluster.members", "n1=" + host + ":7800,n2=192.0.2.2:7800");

        assertThat(read().tls()).isEmpty();
    }

    @Test
    void an_unknown_host_is_refused() {
        withoutTls();
        properties.put("concord.cluster.members", "n1=host.invalid:7800");

        assertThat(problems())
                .containsExactly("concord.cluster.members is 'n1=host.invalid:7800';"
                        + " it must be a host name that this machine can resolve");
    }

    @Test
    void incomplete_settings_are_refused_and_each_missing_one_is_named() {
        properties.remove("concord.cluster.tls.keystore-password");
        properties.put("concord.cluster.tls.truststore", " ");

        assertThat(problems())
                .hasSize(2)
                .anyMatch(problem -> problem.startsWith("concord.cluster.tls.keystore-password is not set, but"))
                .anyMatch(problem -> problem.startsWith("concord.cluster.tls.truststore is not set, but"));
    }

    @Test
    void a_missing_store_and_a_wrong_password_are_reported_together_without_the_password() {
        properties.put("concord.cluster.tls.keystore-password", "battery staple");
        properties.put("concord.cluster.tls.truststore", "/nowhere/authority.p12");

        assertThat(problems())
                .containsExactly(
                        "concord.cluster.tls.keystore is '" + KEYSTORE + "'; the password does not open it",
                        "concord.cluster.tls.truststore is '/nowhere/authority.p12';"
                                + " it must be a PKCS12 file that the server may read");
    }

    @Test
    void a_file_that_is_not_a_key_store_is_refused() throws IOException {
        var text = Files.writeString(WORK.resolve("n1.pem"), "-----BEGIN CERTIFICATE-----");
        properties.put("concord.cluster.tls.keystore", text.toString());

        assertThat(problems()).singleElement().asString().contains("'" + text + "'; it must be a PKCS12 file");
    }

    @Test
    void a_key_store_without_a_key_is_refused() {
        properties.put("concord.cluster.tls.keystore", TRUSTSTORE.toString());

        assertThat(problems())
                .singleElement()
                .asString()
                .contains("it must contain a private key with its certificate chain");
    }

    @Test
    void a_trust_store_without_an_authority_is_refused() {
        properties.put("concord.cluster.tls.truststore", KEYSTORE.toString());

        assertThat(problems())
                .singleElement()
                .asString()
                .contains("it must contain the certificate of the cluster's authority");
    }

    @Test
    void a_certificate_that_the_other_members_would_refuse_is_refused() {
        var stranger = new TestAuthority("other").keystore(WORK.resolve("stranger.p12"), "n1");
        var expired = AUTHORITY.keystore(
                WORK.resolve("expired.p12"), "n1", Instant.now().minus(Duration.ofHours(1)));

        for (var keystore : List.of(stranger, expired)) {
            properties.put("concord.cluster.tls.keystore", keystore.toString());

            assertThat(problems())
                    .singleElement()
                    .asString()
                    .contains(keystore.toString(), "the members that trust " + TRUSTSTORE, "CN=n1");
        }
    }

    private void withoutTls() {
        properties.keySet().removeIf(key -> key.startsWith("concord.cluster.tls."));
    }

    private NodeConfig read() {
        return settings.read();
    }

    private List<String> problems() {
        return settings.problems();
    }
}
