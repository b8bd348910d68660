package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.model.RequestId;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.core.protocol.watch.WatchFrame;
import io.concord.core.protocol.watch.WatchFrameWriter;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests watches over HTTP, as Server-Sent Events and as binary frames. */
@OnBothHosts
@Tag("wide")
class WatchIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final Host host;

    WatchIT(Host host) {
        this.host = host;
    }

    @Test
    void a_watcher_receives_changes_made_on_other_nodes() throws IOException {
        try (var watch = Watch.start(client("n1"), "/v1/watch?prefix=flags/&previous=true")) {
            assertThat(watch.response().statusCode()).isEqualTo(200);
            assertThat(watch.response().headers().firstValue("Content-Type")).hasValue("text/event-stream");

            client("n2").put("flags/dark", "{\"on\": true}", "Content-Type", "application/json");
            client("n3").put("other", "x");
            client("n3").put("flags/dark", "off", "Content-Type", "text/plain");
            client("n2").delete("flags/dark");

            await().atMost(TIMEOUT).until(() -> watch.commits().size() == 3);
            var created = event(watch, 0);
            assertThat(created.getString("type")).isEqualTo("put");
            assertThat(created.getString("key")).isEqualTo("flags/dark");
            assertThat(created.getString("encoding")).isEqualTo("json");
            assertThat(created.getJsonObject("value").getBoolean("on")).isTrue();
            assertThat(created.getInt("version")).isEqualTo(1);
            assertThat(created.getString("author")).isEqualTo("alice");
            assertThat(created).doesNotContainKey("previous");
            var replaced = event(watch, 1);
            assertThat(replaced.getString("value")).isEqualTo("off");
            assertThat(replaced.getJsonObject("previous").getJsonObject("value").getBoolean("on"))
                    .isTrue();
            var deleted = event(watch, 2);
            assertThat(deleted.getString("type")).isEqualTo("delete");
            assertThat(deleted).doesNotContainKey("value");
            assertThat(deleted.getJsonObject("previous").getString("value")).isEqualTo("off");
        }
    }

    @Test
    void an_expiry_is_reported_and_a_watcher_can_select_types_of_events() throws IOException {
        try (var ends = Watch.start(client("n2"), "/v1/watch?prefix=types/&types=expire,delete&previous=true");
                var all = Watch.start(client("n3"), "/v1/watch?prefix=types/")) {
            client("n1")
                    .send("PUT", "/v1/kv/types/short?ttl=1s&tag=brief", new byte[] {'x'}, "Content-Type", "text/plain");
            client("n1").put("types/long", "x");

            await().atMost(TIMEOUT).until(() -> ends.commits().size() == 1);
            client("n1").delete("types/long");
            await().atMost(TIMEOUT)
                    .until(() -> ends.commits().size() == 2 && all.commits().size() == 4);

            var expired = event(ends, 0);
            assertThat(expired.getString("type")).isEqualTo("expire");
            assertThat(expired.getString("key")).isEqualTo("types/short");
            assertThat(expired.getString("author")).isEqualTo("concord");
            assertThat(expired.getJsonObject("previous").getJsonArray("tags")).hasToString("[\"brief\"]");
            assertThat(event(ends, 1).getString("type")).isEqualTo("delete");
            assertThat(all.commits().stream()
                            .map(commit -> commit.data()
                                    .getJsonArray("events")
                                    .getJsonObject(0)
                                    .getString("type")))
                    .containsExactlyInAnyOrder("put", "put", "expire", "delete");
        }
    }

    @Test
    void watchers_see_that_a_batch_deleted_a_range_quietly() throws IOException {
        client("n1").put("quiet/a", "x");
        try (var watch = Watch.start(client("n2"), "/v1/watch?prefix=quiet/")) {
            var clear = new DataOperation.DeleteRange(Namespace.DEFAULT, KeyRange.prefix("quiet/"), true);
            var write = new BatchOperation.Write(new RequestId("quiet-1"), BatchOperation.Write.FIRST_UNKNOWN, clear);

            client("n1")
                    .send(
                            "POST",
                            "/v1/batch",
                            BatchCodec.encode(new BatchRequest(List.of(write))),
                            "Content-Type",
                            BatchCodec.MEDIA_TYPE);
            client("n1").put("quiet/b", "x");
            client("n1").delete("quiet/b");

            await().atMost(TIMEOUT).until(() -> watch.commits().size() == 3);
            assertThat(event(watch, 0).getBoolean("quiet")).isTrue();
            assertThat(event(watch, 2)).doesNotContainKey("quiet");
        }
    }

    @Test
    @Timeout(60)
    void a_watch_in_binary_frames_reports_the_same_and_resumes_at_another_node() throws IOException {
        long ended;
        try (var watch = FrameWatch.start(client("n1"), "/v1/watch?namespace=default&prefix=frames/&previous=true")) {
            assertThat(watch.response().headers().firstValue("Content-Type")).hasValue(WatchFrameWriter.MEDIA_TYPE);
            var begun = watch.mark().revision();

            client("n2").put("frames/a", "one", "Content-Type", "text/plain");
            client("n2").put("frames/a", "two", "Content-Type", "text/plain");

            var frames = watch.next(6);
            assertThat(frames.get(0)).isInstanceOf(WatchFrame.CommitBegun.class);
            assertThat(((WatchFrame.Written) frames.get(1)).previous()).isEmpty();
            var replaced = (WatchFrame.Written) frames.get(4);
            assertThat(replaced.entry().value()).isEqualTo(text("two"));
            assertThat(replaced.previous().orElseThrow().value()).isEqualTo(text("one"));
            ended = ((WatchFrame.CommitEnded) frames.get(5)).revision();
            assertThat(ended).isEqualTo(replaced.entry().revision()).isGreaterThan(begun);
        }

        client("n2").delete("frames/a");

        try (var watch =
                FrameWatch.start(client("n3"), "/v1/watch?prefix=frames/", "Last-Event-ID", Long.toString(ended))) {
            assertThat(watch.next(3).get(1))
                    .isEqualTo(new WatchFrame.Deleted(new Key("frames/a"), Optional.empty(), false));
        }
    }

    @Test
    void an_invalid_watch_in_frames_is_answered_with_a_problem_document() throws IOException {
        try (var watch = FrameWatch.start(client("n1"), "/v1/watch?from-revision=x")) {
            assertThat(watch.response().statusCode()).isEqualTo(400);
            assertThat(watch.response().headers().firstValue("Content-Type")).hasValue("application/problem+json");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/v1/namespaces/a%2Fb/watch, 400",
        "/v1/namespaces/%2e%2e/watch, 400",
        "/v1/namespaces/a%5Cb/watch, 400",
        "/v1/watch;x=y, 400",
        "/v1/namespaces/a;b/watch, 400"
    })
    void an_ambiguous_path_is_refused(String target, int status) throws IOException {
        var refused = client("n1").send("GET", target, null);

        assertThat(refused.statusCode())
                .as("%s: %s", target, Client.text(refused))
                .isEqualTo(status);
        assertThat(Client.header(refused, "Content-Type")).isEqualTo("application/problem+json");
    }

    @Test
    void an_idle_watcher_receives_progress_events() throws IOException {
        try (var watch = Watch.start(client("n2"), "/v1/watch?key=nobody-writes-this")) {
            var revision = revision(client("n1").put("something", "else"));

            await().atMost(TIMEOUT).until(() -> watch.lastId() >= revision);

            assertThat(watch.commits()).isEmpty();
            assertThat(watch.events()).allMatch(event -> event.type().equals("progress"));
        }
    }

    @Test
    void a_watch_ends_when_its_token_expires() throws IOException {
        var token = host.token("alice", TokenGroup.READER, Duration.ofSeconds(5));
        try (var watch = Watch.start(new Client(host.endpoint("n3"), token), "/v1/watch")) {
            await().atMost(TIMEOUT).until(watch::hasEnded);

            var last = Objects.requireNonNull(watch.last());
            assertThat(last.type()).isEqualTo("end");
            assertThat(last.data().getString("reason")).isEqualTo("token-expired");
        }
    }

    private static Value text(String text) {
        return Value.of(text.getBytes(StandardCharsets.UTF_8), "text/plain");
    }

    private static JsonObject event(Watch watch, int commit) {
        return watch.commits().get(commit).data().getJsonArray("events").getJsonObject(0);
    }

    private static long revision(HttpResponse<?> response) {
        return Long.parseLong(Client.header(response, "Concord-Revision"));
    }

    private Client client(String id) {
        return host.client(id, TokenGroup.ADMIN);
    }
}
