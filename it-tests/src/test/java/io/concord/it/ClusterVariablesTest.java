package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@link UserSuite} in a JVM whose environment variables name a cluster. That cluster is a socket that never answers. */
@Tag("wide")
class ClusterVariablesTest {
    @AutoClose
    private final ServerSocketChannel cluster = ServerSocketChannel.open();

    @TempDir
    Path files;

    ClusterVariablesTest() throws IOException {}

    @BeforeEach
    void listen() throws IOException {
        cluster.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
        write("META-INF/microprofile-config.properties", "concord.config.prefix=config/shop/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CONCORD_ENDPOINTS", "CONCORD_CLIENT_ENDPOINTS", "concord_client_endpoints"})
    void a_test_with_the_annotation_reaches_only_its_store(String variable) throws IOException {
        try (var jvm = start(withCredentials(variable))) {
            assertThat(jvm.execute("WithAnnotation")).isEqualTo("4 passed");
        }

        assertThat(cluster.accept()).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"CONCORD_ENDPOINTS", "CONCORD_CLIENT_ENDPOINTS"})
    void a_test_whose_files_name_an_embedded_store_reaches_only_that(String variable) throws IOException {
        nameStoreInFiles();

        try (var jvm = start(withCredentials(variable))) {
            assertThat(jvm.execute("WithAddress")).isEqualTo("4 passed");
        }

        assertThat(cluster.accept()).isNull();
    }

    @Test
    void outside_of_a_test_the_variable_overrides_the_embedded_store_of_a_file() throws IOException {
        nameStoreInFiles();

        try (var jvm = start(Map.of("CONCORD_ENDPOINTS", address()))) {
            assertThat(jvm.execute(UserSuite.NO_TEST)).isEqualTo("unavailable");
        }

        try (var connection = cluster.accept()) {
            assertThat(connection).isNotNull();
        }
    }

    private void nameStoreInFiles() throws IOException {
        var address = "concord.client.endpoints=" + UserSuite.ADDRESS;
        write("concord.properties", address);
        write("META-INF/microprofile-config.properties", address + "\nconcord.config.prefix=config/shop/");
    }

    private Map<String, String> withCredentials(String variable) throws IOException {
        var variables = new HashMap<>(Map.of(
                "CONCORD_TOKEN",
                "of-the-cluster",
                "CONCORD_CLIENT_TOKENFILE",
                files.resolve("missing").toString(),
                "CONCORD_CLIENT_TLS_TRUSTSTORE",
                files.resolve("missing.pem").toString(),
                "CONCORD_CLIENT_OAUTH_TOKEN_URI",
                address() + "/token",
                "CONCORD_CLIENT_PROXY",
                "127.0.0.1:" + cluster.socket().getLocalPort()));
        variables.put(variable, address());
        return variables;
    }

    private String address() {
        return "http://127.0.0.1:" + cluster.socket().getLocalPort();
    }

    private void write(String name, String text) throws IOException {
        var file = files.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private OtherJvm start(Map<String, String> variables) throws IOException {
        return OtherJvm.start(UserSuite.class, files, List.of(), variables);
    }
}
