package io.concord.it;

import static org.awaitility.Awaitility.await;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionFactory;

/** Reaches the members of a compose project at their published ports. */
record ComposeMembers(Podman podman, String project, Path authority, Path tokenFile) {
    static final List<String> IDS = List.of("n1", "n2", "n3");

    /** Polls slowly, because each attempt starts programs. */
    static ConditionFactory eventually() {
        return await().atMost(Clusters.START_TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsInstanceOf(AssertionError.class);
    }

    String container(String id) {
        return project + "-" + id + "-1";
    }

    String logs(String id) throws IOException {
        return podman.logs(container(id));
    }

    /** Sends a request that must succeed, and returns the body of the answer. Like a client, it resends after a 503 or 504. */
    String curl(String id, String path, String... options) throws IOException {
        var header = "Authorization: Bearer " + Files.readString(tokenFile).strip();
        var command = new ArrayList<>(
                List.of("curl", "-fsS", "--retry", "6", "--cacert", authority.toString(), "-H", header));
        command.addAll(List.of(options));
        command.add("https://127.0.0.1:" + (9442 + Integer.parseInt(id.substring(1))) + path);
        return podman.machine().run(command.toArray(String[]::new));
    }

    /** @param value a text, or {@code @} and the path of a file */
    void put(String key, String value) throws IOException {
        curl("n1", "/v1/kv/" + key, "-X", "PUT", "-H", "Content-Type: text/plain", "--data-binary", value);
    }

    JsonObject status(String id) throws IOException {
        return Client.json(curl(id, "/v1/cluster/status"));
    }

    /** Waits until the first of these members names one of them as the leader. */
    String leaderAmong(List<String> ids) {
        return eventually().until(() -> status(ids.get(0)).getString("leader", ""), ids::contains);
    }

    double metric(String id, String name) throws IOException {
        var scrape = new Scrape();
        scrape.add(curl(id, "/metrics"));
        return scrape.samples(name).get(0).value();
    }
}
