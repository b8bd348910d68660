package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.client.Entries;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The application in {@code src/quarkus} is built and tested without a cluster, and then reads its configuration as a process. */
@Tag("long")
@BesideSharedCluster
class QuarkusIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final Pattern LISTENING = Pattern.compile("Listening on: (http://[\\d.:]+)");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    static Path builds;

    @SuppressWarnings("NullAway.Init")
    private static Path jar;

    private final EmbeddedConcord store = EmbeddedConcord.start();
    private final Entries<String> entries = store.connect().entries();
    private final List<Process> processes = new ArrayList<>();
    private final Path directory;

    QuarkusIT(@TempDir Path directory) {
        this.directory = directory;
    }

    @BeforeAll
    static void build() throws Exception {
        var project = OutsideProject.copy(
                Clusters.projectHome().resolve("it-tests/src/quarkus"),
                List.of("concord-client", "concord-config", "concord-embedded"),
                builds);
        assertThat(project.build("package")).contains("shop.ShopTest", "shop.EmbeddedTest");
        jar = project.home().resolve("target/quarkus-app/quarkus-run.jar");
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (var process : processes) {
            process.destroyForcibly().waitFor();
        }
        store.close();
    }

    @Test
    void beans_and_observers_follow_entries_and_files() throws Exception {
        entries.put("config/shop/greeting", "hello\n");
        entries.put("config/shop/database/url", "jdbc:h2:mem:shop");
        entries.put("config/shop/application-prod.yaml", "hosts: [a, b]");

        var shop = start(Map.of("FOO", "${FOO}:x"));

        assertThat(shop.get("greeting")).isEqualTo("hello");
        assertThat(shop.get("database")).isEqualTo("jdbc:h2:mem:shop");
        assertThat(shop.get("hosts")).isEqualTo("[a, b] [a, b]");
        entries.put("config/shop/%prod.hosts[2]", "c");
        shop.awaitAnswer("hosts", "[a, b, c] [a, b, c]");
        entries.delete("config/shop/%prod.hosts[2]");
        entries.put("config/shop/application-prod.yaml", "hosts: [x]");
        shop.awaitAnswer("hosts", "[x] [x]");
        entries.delete("config/shop/greeting");
        shop.awaitAnswer("greeting", "from the file");
        await().atMost(TIMEOUT).until(() -> shop.get("changes").contains("greeting=from the file"));
        shop.stop();
        assertThat(shop.log()).doesNotContain("WARN", "ERROR");
    }

    @Test
    void the_application_starts_with_its_copy_and_then_follows_the_cluster() throws Exception {
        entries.put("config/shop/application.properties", "greeting=hello");
        start(Map.of()).stop();
        var fault = store.makeUnavailable();

        var shop = start(Map.of("CONCORD_CLIENT_TIMEOUT_MILLIS", "2000"));

        assertThat(shop.get("greeting")).isEqualTo("hello");
        fault.close();
        entries.put("config/shop/application.properties", "greeting=good morning");
        shop.awaitAnswer("greeting", "good morning");
    }

    @Test
    void the_log_names_the_empty_prefix_of_a_profile_and_an_overridden_entry() throws Exception {
        var shop = start(Map.of("QUARKUS_PROFILE", "staging", "GREETING", "from the variable"));

        assertThat(shop.log()).contains("there are no entries below 'config/staging/'");
        entries.put("config/staging/greeting", "s3cret");
        await().atMost(TIMEOUT).until(() -> shop.log().contains("'config/staging/greeting' is overridden by Env"));
        assertThat(shop.log()).doesNotContain("s3cret");
    }

    @Test
    void an_invalid_file_stops_the_start() throws Exception {
        entries.put("config/shop/application-prod.yaml", "greeting: hello\npassword: *s3cret");

        var shop = launch(Map.of());

        assertThat(shop.process().waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                .isTrue();
        assertThat(shop.process().exitValue()).isNotZero();
        assertThat(shop.log())
                .contains("'config/shop/application-prod.yaml'", "line 2")
                .doesNotContain("s3cret");
    }

    private Shop start(Map<String, String> variables) throws IOException {
        var shop = launch(variables);
        await().atMost(TIMEOUT)
                .until(() -> !shop.process().isAlive()
                        || LISTENING.matcher(shop.log()).find());
        assertThat(shop.log()).containsPattern(LISTENING);
        return shop;
    }

    private Shop launch(Map<String, String> variables) throws IOException {
        var log = Files.createTempFile(directory, "shop", ".log");
        var java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder = new ProcessBuilder(java, "-Xmx192m", "-XX:TieredStopAtLevel=1", "-jar", jar.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(Map.of("CONCORD_ENDPOINTS", store.endpoint(), "CONCORD_TOKEN", store.token()));
        builder.environment().putAll(variables);
        var process = builder.start();
        processes.add(process);
        return new Shop(process, log);
    }

    private record Shop(Process process, Path output) {
        String log() throws IOException {
            return Files.readString(output);
        }

        String get(String path) throws IOException {
            var address = LISTENING.matcher(log()).results().findFirst().orElseThrow();
            try (var answer = URI.create(address.group(1) + "/" + path).toURL().openStream()) {
                return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
            }
        }

        void awaitAnswer(String path, String expected) {
            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() -> assertThat(get(path)).isEqualTo(expected));
        }

        void stop() throws InterruptedException {
            process.destroy();
            assertThat(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        }
    }
}
