package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.console.Terminal;
import io.concord.embedded.EmbeddedConcord;
import io.concord.jcache.ConcordCachingProvider;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.cache.configuration.MutableConfiguration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line and the Java client with a server that is reachable only below a path. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ContextRootTest {
    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    private final EmbeddedConcord store =
            EmbeddedConcord.builder().setting("concord.tokens.secret", SECRET).start();
    private final PrefixProxy proxy = new PrefixProxy(URI.create(store.endpoint()));

    ContextRootTest() throws IOException {}

    @AfterEach
    void no_request_has_missed_the_path() {
        assertThat(proxy.refused).isEmpty();
    }

    @AfterAll
    void stop() throws IOException {
        proxy.close();
        store.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/"})
    void commands_work_with_and_without_a_final_slash(String end) {
        var endpoint = proxy.endpoint() + end;

        concord(endpoint, "put", "a b/../c", "hello" + end);

        assertThat(concord(endpoint, "get", "a b/../c", "--output", "json")).contains("\"hello" + end + "\"");
        concord(endpoint, "lock", "nightly", "--", "true");
    }

    @Test
    void a_command_that_returns_to_the_answering_node_keeps_its_path() {
        assertThat(concord(proxy.endpoint() + "/", "upgrade", "finish")).isNotEmpty();
    }

    @Test
    void the_doctor_examines_the_node() {
        var out = new StringWriter();

        // The exit code depends on the disk and the load of this machine.
        Concord.run(Terminal.plain(out, out), "doctor", "--endpoint", proxy.endpoint(), "--token", store.token());

        assertThat(out.toString()).containsPattern("ok +state +\\S+ well");
    }

    @Test
    void a_backup_is_streamed(@TempDir Path directory) {
        concord(proxy.endpoint(), "backup", "create", "--dir", directory.toString());

        assertThat(directory).isNotEmptyDirectory();
    }

    @Test
    void the_secret_creates_a_token(@TempDir Path directory) throws IOException {
        var secret = Files.writeString(directory.resolve("secret"), SECRET);

        assertThat(concord(proxy.endpoint(), "token", "create", "ci", "--secret-file", secret.toString()))
                .contains("is valid until");
    }

    @Test
    void the_client_locks_watches_and_uses_its_standing_connection() {
        var changed = new CopyOnWriteArrayList<String>();
        try (var client = io.concord.client.Concord.builder()
                        .endpoints(proxy.endpoint() + "/")
                        .token(store.token())
                        .connect();
                var lock = client.locks().acquire("jobs", Duration.ofSeconds(10))) {
            client.watch("jobs/", change -> changed.add(change.key()));
            lock.guard(client.entries()).put("jobs/7", "done");

            await().until(() -> changed.contains("jobs/7"));
            await().until(() -> client.entries().get("jobs/7").isPresent() && !proxy.usedWebSockets.isEmpty());
        }
    }

    @Test
    void the_uri_of_a_cache_manager_takes_the_path() {
        var properties = new Properties();
        properties.setProperty("concord.client.token", store.token());
        var uri = URI.create("concord+" + proxy.endpoint());

        try (var provider = new ConcordCachingProvider();
                var manager = provider.getCacheManager(uri, null, properties)) {
            var users = manager.createCache("users", new MutableConfiguration<String, String>());
            users.put("alice", "admin");

            assertThat(users.get("alice")).isEqualTo("admin");
        }
    }

    /** Runs a command that must succeed, and returns its output and its messages. */
    private String concord(String endpoint, String... words) {
        var out = new StringWriter();
        var access = List.of("--endpoint", endpoint, "--token", store.token());
        var arguments = new ArrayList<>(List.of(words));
        arguments.addAll(arguments.contains("--") ? arguments.indexOf("--") : words.length, access);
        assertThat(Concord.run(Terminal.plain(out, out), arguments.toArray(String[]::new)))
                .as("%s", out)
                .isZero();
        return out.toString().strip();
    }
}
