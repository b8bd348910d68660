package io.concord.cdi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cdi.internal.ConcordExtension;
import io.concord.client.Concord;
import io.concord.embedded.EmbeddedConcord;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.runner.JUnitCore;

/** Runs a user's test in a JVM whose environment variables name a cluster. That cluster is a socket that never answers. */
@Tag("wide")
class ClusterVariablesTest {
    private static final String ADDRESS = "concord:mem:shop";

    @ParameterizedTest
    @ValueSource(strings = {"CONCORD_ENDPOINTS", "CONCORD_CLIENT_ENDPOINTS"})
    void a_test_whose_file_names_an_embedded_store_reaches_only_that(String variable, @TempDir Path files)
            throws Exception {
        Files.writeString(
                Files.createDirectory(files.resolve("META-INF")).resolve("microprofile-config.properties"),
                "concord.client.endpoints=" + ADDRESS);
        var java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                files + File.pathSeparator + System.getProperty("java.class.path"),
                JUnitCore.class.getName(),
                OfUser.class.getName());
        try (var cluster = ServerSocketChannel.open()) {
            cluster.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
            java.environment()
                    .put(variable, "http://127.0.0.1:" + cluster.socket().getLocalPort());

            var process = java.redirectErrorStream(true).start();

            assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                    .contains("OK (1 test)");
            assertThat(cluster.accept()).isNull();
        }
    }

    public static class OfUser {
        @org.junit.Test
        public void the_injected_client_writes_to_the_store() {
            try (var application = SeContainerInitializer.newInstance()
                    .disableDiscovery()
                    .addExtensions(new ConcordExtension())
                    .addBeanClasses(OfUser.class)
                    .initialize()) {
                application.select(Concord.class).get().entries().put("greeting", "hello");

                assertThat(EmbeddedConcord.at(ADDRESS).connect().entries().get("greeting"))
                        .isPresent();
            }
        }
    }
}
