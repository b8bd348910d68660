package io.concord.spring.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import io.concord.client.Concord;
import io.concord.client.Entry;
import io.concord.embedded.ConcordTest;
import io.concord.embedded.EmbeddedConcord;
import java.io.File;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;

/** Runs a user's tests in a JVM whose environment variables name a cluster. That cluster is a socket that never answers. */
@Tag("wide")
class ClusterVariablesTest {
    private static final String ADDRESS = "concord:mem:shop";
    private static final String GREETING = "config/shop/greeting";

    @ParameterizedTest
    @ValueSource(strings = {"CONCORD_ENDPOINTS", "CONCORD_CLIENT_ENDPOINTS", "concord_client_endpoints"})
    void tests_with_an_embedded_store_reach_only_that(String variable, @TempDir Path files) throws Exception {
        Files.writeString(files.resolve("application.properties"), "concord.client.endpoints=" + ADDRESS);
        var java = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                files + File.pathSeparator + System.getProperty("java.class.path"),
                OfUser.class.getName());
        try (var cluster = ServerSocketChannel.open()) {
            cluster.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
            var variables = java.environment();
            variables.put(variable, "http://127.0.0.1:" + cluster.socket().getLocalPort());
            variables.put("CONCORD_TOKEN", "of-the-cluster");
            variables.put("CONCORD_CLIENT_TOKENFILE", files.resolve("missing").toString());
            variables.put(
                    "CONCORD_CLIENT_TLS_TRUSTSTORE",
                    files.resolve("missing.pem").toString());

            var process = java.redirectErrorStream(true).start();

            assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                    .contains("2 passed");
            assertThat(cluster.accept()).isNull();
        }
    }

    @ImportAutoConfiguration(ConcordConnectionAutoConfiguration.class)
    static class Shop {}

    @SpringBootTest(
            classes = Shop.class,
            properties = {"spring.config.import=concord:config/shop/", "spring.main.web-application-type=none"})
    abstract static class OfUser {
        public static void main(String[] arguments) {
            var listener = new SummaryGeneratingListener();
            var request = LauncherDiscoveryRequestBuilder.request()
                    .selectors(selectClass(WithAnnotation.class), selectClass(WithAddress.class))
                    .build();
            LauncherFactory.create().execute(request, listener);
            listener.getSummary().printFailuresTo(new PrintWriter(System.out, true, UTF_8));
            System.out.println(listener.getSummary().getTestsSucceededCount() + " passed");
            System.exit(0);
        }

        @Test
        void the_application_uses_the_store(@Value("${greeting}") String greeting, @Autowired Concord concord) {
            assertThat(greeting).isEqualTo("hello");
            assertThat(concord.entries().get(GREETING)).map(Entry::value).contains("hello");
        }
    }

    @ConcordTest(entries = GREETING + "=hello")
    static class WithAnnotation extends OfUser {
        @BeforeAll
        static void connect_before_the_application_starts() {
            try (var concord = Concord.connect()) {
                assertThat(concord.entries().get(GREETING)).isPresent();
            }
        }
    }

    static class WithAddress extends OfUser {
        @BeforeAll
        static void fill() {
            EmbeddedConcord.at(ADDRESS).connect().entries().put(GREETING, "hello");
        }
    }
}
