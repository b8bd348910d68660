package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the undo of a key, of a commit and of a prefix over HTTP. */
@OnBothHosts
class UndoIT extends HistoryContract {
    UndoIT(Host host) {
        super(host);
    }

    @Test
    void an_undo_restores_value_content_type_and_tags() throws IOException {
        writer.send("PUT", "/v1/kv/" + at + "logo?tag=shop", new byte[] {0, -1}, "Content-Type", "image/png");
        long bad = put("logo", "oops");

        var undone = writer.post("/v1/undo?key=" + at + "logo");

        var logo = reader.get(at + "logo");
        assertThat(numbers(ok(undone))).containsExactly(0, 1, 0, 0);
        assertThat(Client.revision(undone)).isGreaterThan(bad);
        assertThat(logo.body()).containsExactly(0, -1);
        assertThat(Client.header(logo, "Content-Type")).isEqualTo("image/png");
        assertThat(Client.header(logo, "Concord-Tags")).isEqualTo("shop");
    }

    @ParameterizedTest
    @ValueSource(strings = {"key=@a", "revision=BAD", "prefix=@&to=GOOD"})
    void a_dry_run_shows_the_change_and_a_retry_repeats_nothing(String selection) throws IOException {
        long good = put("a", "good");
        long bad = put("a", "bad");
        var target = target(selection, good, bad);

        var tried = ok(reader.post(target + "&dry-run"));
        assertThat(contents()).containsExactly("a=bad");
        var first = writer.post(target, "Idempotency-Key", at);
        var again = host.client("n2", TokenGroup.WRITER).post(target, "Idempotency-Key", at);

        assertThat(differences(tried)).containsExactly("updated a bad>good");
        assertThat(ok(again)).isEqualTo(ok(first));
        assertThat(Client.header(again, "Concord-Replayed")).isEqualTo("true");
        assertThat(contents()).containsExactly("a=good");
    }

    @ParameterizedTest
    @ValueSource(strings = {"key=@a&unchanged-since=BAD", "revision=BAD", "prefix=@&to=GOOD&unchanged-since=BAD"})
    void an_undo_is_refused_if_an_entry_has_changed_in_between(String selection) throws IOException {
        long good = commit("a=good", "b=good");
        long bad = commit("a=bad", "b=bad");
        put("a", "mended");
        var target = target(selection, good, bad);

        refused("precondition-failed", writer.post(target + "&dry-run"));
        assertThat(refused("precondition-failed", writer.post(target))).contains(at + "a");
        assertThat(contents()).containsExactly("a=mended", "b=bad");
    }

    @ParameterizedTest
    @ValueSource(strings = {"key=@short/a", "revision=BAD", "prefix=@&to=GOOD"})
    void an_undo_beyond_the_history_changes_nothing(String selection) throws IOException {
        putPolicy("short/", "versions=1");
        long good = commit("a=good", "short/a=good");
        long bad = commit("a=bad", "short/a=bad");

        assertThat(refused("compacted", writer.post(target(selection, good, bad))))
                .contains("reaches back only to revision " + bad);
        assertThat(contents()).containsExactly("a=bad", "short/a=bad");
    }

    @Test
    void a_commit_with_a_key_without_history_is_not_taken_back_in_part() throws IOException {
        putPolicy("none/", "versions=0");
        long commit = commit("a=1", "none/a=1");

        refused("compacted", writer.post("/v1/undo?revision=" + commit));

        assertThat(contents()).containsExactly("a=1", "none/a=1");
    }

    @Test
    void a_prefix_returns_to_an_earlier_state_in_one_commit() throws IOException {
        long good = commit("changed=1", "deleted=1", "same=1");
        put("changed", "2");
        put("created", "2");
        writer.delete(at + "deleted");

        var undone = writer.post("/v1/undo?prefix=" + at + "&to=" + good);

        assertThat(contents()).containsExactly("changed=1", "deleted=1", "same=1");
        assertThat(versions(read("/v1/history?revision=" + Client.revision(undone))))
                .containsExactly("updated changed=1", "deleted created=", "created deleted=1");
    }

    @Test
    void a_prefix_returns_to_its_state_at_a_time() throws IOException {
        put("a", "good");
        var time = Instant.parse(
                objects(read("/v1/history?prefix=" + at), "versions").get(0).getString("time"));
        await().pollDelay(Duration.ZERO).until(() -> Instant.now().isAfter(time.plusMillis(1)));
        commit("a=bad", "b=bad");

        ok(writer.post("/v1/undo?prefix=" + at + "&to=" + time));

        assertThat(contents()).containsExactly("a=good");
    }

    @Test
    void a_retry_gets_the_first_answer_although_the_history_has_dropped_the_commit() throws IOException {
        putPolicy("", "versions=2");
        put("a", "good");
        var target = "/v1/undo?revision=" + put("a", "bad");
        var first = writer.post(target, "Idempotency-Key", at);
        put("a", "later");

        var again = writer.post(target, "Idempotency-Key", at);

        assertThat(ok(again)).isEqualTo(ok(first));
        assertThat(Client.header(again, "Concord-Replayed")).isEqualTo("true");
        refused("compacted", writer.post(target));
        assertThat(contents()).containsExactly("a=later");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "prefix=@",
                "key=@a&prefix=@",
                "key=@a&revision=BAD",
                "revision=BAD&to=GOOD",
                "key=@a&to=yesterday",
                "dry-run"
            })
    void an_unclear_undo_is_refused(String selection) throws IOException {
        var target = target(selection, put("a", "good"), put("a", "bad"));

        refused("invalid-request", writer.post(target));

        assertThat(contents()).containsExactly("a=bad");
    }

    private String target(String selection, long good, long bad) {
        return "/v1/undo?"
                + selection
                        .replace("GOOD", Long.toString(good))
                        .replace("BAD", Long.toString(bad))
                        .replace("@", at);
    }
}
