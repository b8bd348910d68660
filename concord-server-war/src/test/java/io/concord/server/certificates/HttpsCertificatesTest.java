package io.concord.server.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.server.TestAuthority;
import io.concord.server.certificates.CertificateSource.KeyStoreFile;
import io.concord.server.certificates.CertificateSource.PemFiles;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator's certificate files are installed in the container, at the start and when they change. */
class HttpsCertificatesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration PERIOD = Duration.ofMillis(20);
    private static final TestAuthority AUTHORITY = new TestAuthority("https");
    private final Instant tomorrow = Instant.now().plus(Duration.ofDays(1));

    @TempDir
    private Path directory = Path.of("");

    @BeforeEach
    void the_container_has_created_its_own_certificate() {
        AUTHORITY.keystore(stores().directory().resolve(ContainerStores.FILE), "container");
    }

    private final List<Path> reloaded = new CopyOnWriteArrayList<>();

    @Test
    // Justification: the JDK returns the end of a certificate as java.util.Date.
    @SuppressWarnings("JavaUtilDate")
    void a_certificate_in_pem_files_is_served() throws Exception {
        var certificate = AUTHORITY.pem(chain(), key(), tomorrow);

        try (var certificates = start(pem())) {
            assertThat(served().chain()).hasSize(2).first().isEqualTo(certificate);
            assertThat(reloaded).containsOnly(stores().directory().resolve(ContainerStores.FILE));
            assertThat(certificates.end()).contains(certificate.getNotAfter().toInstant());
            assertThat(certificates.isFailing()).isFalse();
        }
    }

    @Test
    void a_certificate_in_a_key_store_is_served_with_the_password_of_the_container() throws Exception {
        var file = AUTHORITY.keystore(directory.resolve("own.p12"), "server");

        try (var certificates = start(new KeyStoreFile(file, TestAuthority.PASSWORD))) {
            assertThat(served().toString()).contains("CN=server");
            assertThat(certificates.isFailing()).isFalse();
        }
    }

    /** As editors and shells of Windows save it. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void pem_files_may_begin_with_a_byte_order_mark(String charset) throws Exception {
        var own = AUTHORITY.pem(chain(), key(), tomorrow);
        for (var file : List.of(chain(), key())) {
            var saved = "\ufeff" + Files.readString(file).replaceAll("\r?\n", "\r\n");
            Files.write(file, saved.getBytes(Charset.forName(charset)));
        }

        try (var certificates = start(pem())) {
            assertThat(first()).isEqualTo(own);
            assertThat(certificates.isFailing()).isFalse();
        }
    }

    @Test
    void only_the_owner_may_read_the_installed_key() throws Exception {
        AUTHORITY.pem(chain(), key(), tomorrow);

        try (var certificates = start(pem())) {
            assertThat(PosixFilePermissions.toString(
                            Files.getPosixFilePermissions(stores().directory().resolve(ContainerStores.FILE))))
                    .isEqualTo("rw-------");
            assertThat(certificates.isFailing()).isFalse();
        }
    }

    @Test
    void the_end_of_the_certificate_follows_a_renewal() throws Exception {
        AUTHORITY.pem(chain(), key(), tomorrow);

        try (var certificates = start(pem())) {
            var before = certificates.end().orElseThrow();

            AUTHORITY.pem(chain(), key(), tomorrow.plus(Duration.ofHours(1)));

            await().untilAsserted(() -> assertThat(certificates.end()).contains(before.plus(Duration.ofHours(1))));
        }
    }

    @Test
    void a_changed_certificate_is_installed() throws Exception {
        AUTHORITY.pem(chain(), key(), tomorrow);
        try (var certificates = start(pem())) {
            var changed = AUTHORITY.pem(chain(), key(), tomorrow);

            await().atMost(TIMEOUT).until(() -> first().equals(changed));

            assertThat(certificates.isFailing()).isFalse();
        }
    }

    /** A connection made during the first installation can make the container keep the old certificate. */
    @Test
    void the_container_is_notified_of_each_change_twice_and_of_nothing_else() throws Exception {
        AUTHORITY.pem(chain(), key(), tomorrow);
        try (var certificates = start(pem())) {
            await().atMost(TIMEOUT).until(() -> reloaded.size() == 2);

            Files.move(
                    Files.writeString(directory.resolve("new.pem"), Files.readString(chain()) + "\n"),
                    chain(),
                    StandardCopyOption.REPLACE_EXISTING);

            await().atMost(TIMEOUT).until(() -> reloaded.size() == 4);
            await().atMost(TIMEOUT).during(PERIOD.multipliedBy(10)).until(() -> reloaded.size() == 4);
            assertThat(certificates.isFailing()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "junk", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----"})
    void an_unusable_file_leaves_the_old_certificate_until_it_is_repaired(String content) throws Exception {
        var old = AUTHORITY.pem(chain(), key(), tomorrow);
        try (var certificates = start(pem())) {
            Files.writeString(chain(), content);

            await().atMost(TIMEOUT).until(certificates::isFailing);
            assertThat(first()).isEqualTo(old);

            var repaired = AUTHORITY.pem(chain(), key(), tomorrow);
            await().atMost(TIMEOUT).until(() -> first().equals(repaired) && !certificates.isFailing());
        }
    }

    @Test
    void a_deleted_file_leaves_the_old_certificate() throws Exception {
        var old = AUTHORITY.pem(chain(), key(), tomorrow);
        try (var certificates = start(pem())) {
            Files.delete(key());

            await().atMost(TIMEOUT).until(certificates::isFailing);
            assertThat(first()).isEqualTo(old);
        }
    }

    @Test
    void an_expired_certificate_does_not_replace_the_old_one() throws Exception {
        var old = AUTHORITY.pem(chain(), key(), tomorrow);
        try (var certificates = start(pem())) {
            AUTHORITY.pem(chain(), key(), Instant.now().minus(Duration.ofHours(1)));

            await().atMost(TIMEOUT).until(certificates::isFailing);
            assertThat(first()).isEqualTo(old);
        }
    }

    /** A restarting node may be needed for a majority, even if clients refuse its certificate. */
    @Test
    void a_node_starts_with_an_expired_certificate() throws Exception {
        AUTHORITY.pem(chain(), key(), Instant.now().minus(Duration.ofHours(1)));

        try (var certificates = start(pem())) {
            assertThat(certificates.end().orElseThrow()).isBefore(Instant.now());
        }
    }

    @Test
    void a_key_of_another_certificate_is_refused() {
        AUTHORITY.pem(chain(), key(), tomorrow);
        AUTHORITY.pem(directory.resolve("other.pem"), key(), tomorrow);

        assertThatThrownBy(() -> start(pem()))
                .isInstanceOf(CertificateFileException.class)
                .hasMessageContaining("does not belong to the certificate of CN=server");
    }

    @Test
    void an_encrypted_key_is_refused_with_the_command_to_convert_it() throws Exception {
        AUTHORITY.pem(chain(), key(), tomorrow);
        Files.writeString(key(), Files.readString(key()).replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"));

        assertThatThrownBy(() -> start(pem())).hasMessageContaining("openssl pkcs8 -topk8 -nocrypt");
    }

    @Test
    void a_wrong_password_is_reported_but_not_shown() {
        var file = AUTHORITY.keystore(directory.resolve("own.p12"), "server");
        var source = new KeyStoreFile(file, "wrong-one");

        assertThatThrownBy(() -> start(source))
                .hasMessage("the password does not open it")
                .hasMessageNotContaining("wrong-one");
        assertThat(source).asString().doesNotContain("wrong-one");
    }

    @Test
    void the_authorities_of_clients_are_installed_and_reloaded() throws Exception {
        var file = Files.writeString(directory.resolve("clients.pem"), AUTHORITY.authority());
        var clients = Optional.of(new AuthoritiesFile(file));
        try (var certificates =
                HttpsCertificates.start(stores(), Optional.empty(), clients, PERIOD, Clock.systemUTC())) {
            assertThat(trusted()).isEqualTo(1);
            assertThat(served().toString()).contains("CN=container");

            Files.writeString(file, AUTHORITY.authority() + new TestAuthority("second").authority());

            await().atMost(TIMEOUT).until(() -> trusted() == 2);
            assertThat(certificates.isFailing()).isFalse();
        }
    }

    private HttpsCertificates start(CertificateSource source) throws CertificateFileException {
        return HttpsCertificates.start(stores(), Optional.of(source), Optional.empty(), PERIOD, Clock.systemUTC());
    }

    private ContainerStores stores() {
        return new ContainerStores(directory.resolve("container"), TestAuthority.PASSWORD, reloaded::add);
    }

    private Credentials served() throws CertificateFileException {
        return stores().served();
    }

    private X509Certificate first() throws CertificateFileException {
        return served().chain().get(0);
    }

    private int trusted() throws CertificateFileException, KeyStoreException {
        var file = stores().directory().resolve(ContainerStores.FILE);
        return Pkcs12.read(file, TestAuthority.PASSWORD).size() - 1;
    }

    private PemFiles pem() {
        return new PemFiles(chain(), key());
    }

    private Path chain() {
        return directory.resolve("server.pem");
    }

    private Path key() {
        return directory.resolve("server.key");
    }
}
