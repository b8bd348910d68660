package io.concord.server.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.server.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The server's certificate ends in 24 hours, and that of the intermediate authority in one hour. */
class ChainsTest {
    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final TestAuthority root = new TestAuthority("root");
    private final TestAuthority middle = new TestAuthority("middle").signedBy(root, in(1));

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "server middle root, 1",
        "root middle server, 1",
        "middle server server root middle root, 1",
        "namesake server root middle, 1",
        "server middle renewed root, 5",
        "server expired middle root, 1",
        "server expired root, -1",
        "server middle old-root root, 1"
    })
    void certificates_load_in_any_order_and_the_earliest_end_counts(String order, int hours) throws Exception {
        var credentials = files(order).read();

        assertThat(credentials.chain())
                .map(one -> one.getSubjectX500Principal().getName())
                .containsExactly("CN=server", "CN=middle", "CN=root");
        assertThat(credentials.end()).isEqualTo(in(hours));
        assertThat(credentials.isValidAt(now)).isEqualTo(hours > 0);
        assertThat(credentials.toString()).endsWith("the end of CN=middle in its chain");
    }

    @ParameterizedTest
    @ValueSource(strings = {"server", "root middle server server"})
    void the_cluster_port_also_counts_its_trusted_authorities(String order) throws Exception {
        var unrelated = new TestAuthority("unrelated").signedBy(root, in(-1));
        var trusted = Files.writeString(
                directory.resolve("ca.crt"),
                root.authority() + unrelated.authority() + middle.authority().repeat(2));

        assertThat(new ClusterTls(files(order), new TrustSource.PemFile(trusted)).end())
                .isEqualTo(in(1));
    }

    @Test
    void an_expired_root_is_reported_but_prevents_no_renewal() throws Exception {
        var credentials = files("server middle old-root").read();

        assertThat(credentials.end()).isEqualTo(in(-1));
        assertThat(credentials.isValidAt(now)).isTrue();
    }

    private CertificateSource files(String order) throws IOException {
        var files = new CertificateSource.PemFiles(directory.resolve("tls.crt"), directory.resolve("tls.key"));
        middle.pem(files.chain(), files.key(), in(24));
        var texts = Map.of(
                "server", Files.readString(files.chain()).replace(middle.authority(), ""),
                "middle", middle.authority(),
                "root", root.authority(),
                "old-root", root.signedBy(root, in(-1)).authority(),
                "namesake", new TestAuthority("middle").signedBy(root, in(9)).authority(),
                "renewed", middle.signedBy(root, in(5)).authority(),
                "expired", middle.signedBy(root, in(-1)).authority());
        Files.write(files.chain(), Stream.of(order.split(" ")).map(texts::get).toList());
        return files;
    }

    private Instant in(int hours) {
        return now.plus(Duration.ofHours(hours));
    }
}
