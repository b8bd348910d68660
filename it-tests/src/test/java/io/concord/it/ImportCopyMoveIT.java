package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the requests that write many entries in one commit. */
@OnBothHosts
@Tag("wide")
class ImportCopyMoveIT extends HistoryContract {
    ImportCopyMoveIT(Host host) {
        super(host);
    }

    @Test
    void an_import_with_prune_makes_a_prefix_equal_to_its_entries() throws IOException {
        long before = commit("app/changed=1", "app/gone=1", "app/same=1", "other=1");
        var body = entries("app/changed=2", "app/new=2", "app/same=1");
        var target = "/v1/import?prune=" + at + "app/";

        var tried = ok(reader.sendJson("POST", target + "&dry-run", body));
        var done = ok(writer.sendJson("POST", target, body, "Idempotency-Key", at));
        var again = ok(writer.sendJson("POST", target, body, "Idempotency-Key", at));

        assertThat(differences(tried))
                .containsExactly("updated app/changed 1>2", "deleted app/gone 1>", "created app/new >2");
        assertThat(numbers(done)).containsExactly(1, 1, 1, 1);
        assertThat(again).isEqualTo(done);
        assertThat(contents()).containsExactly("app/changed=2", "app/new=2", "app/same=1", "other=1");
        assertThat(Client.header(reader.get(at + "app/same"), "ETag")).isEqualTo("\"" + before + "\"");
        refused("request-id-reused", writer.sendJson("POST", target, entries(), "Idempotency-Key", at));
    }

    @Test
    void five_thousand_entries_are_one_commit_that_one_undo_takes_back() throws IOException {
        put("0", "before");

        long commit =
                commit(IntStream.range(0, 5_000).mapToObj(i -> i + "=imported").toArray(String[]::new));
        var changes = read("/v1/history?keys-only&limit=10000&revision=" + commit);
        var undone = ok(writer.post("/v1/undo?revision=" + commit));

        assertThat(changes.getJsonArray("versions").size()).isEqualTo(5_000);
        assertThat(numbers(undone)).containsExactly(0, 1, 4_999, 0);
        assertThat(contents()).containsExactly("0=before");
    }

    @Test
    @Tag("long")
    void an_import_of_the_largest_size_fits_in_base64_and_a_larger_one_is_refused() throws IOException {
        assertThat(refused("too-large", writer.sendJson("POST", "/v1/import", megabytes(9))))
                .contains("8388608");
        var tried = differences(ok(writer.sendJson("POST", "/v1/import?dry-run", megabytes(8))));
        var done = ok(writer.sendJson("POST", "/v1/import?timeout=25s", megabytes(8)));

        assertThat(tried.get(7)).isEqualTo("created 7 >?");
        assertThat(numbers(done)).containsExactly(8, 0, 0, 0);
    }

    private String megabytes(int count) {
        var value = Base64.getEncoder().encodeToString(new byte[1_048_000]);
        return entries(IntStream.range(0, count).mapToObj(i -> i + "=" + value).toArray(String[]::new))
                .replace("\"value\"", "\"encoding\":\"base64\",\"value\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'key':'@b'}",
                "{'key':'@b','value':'!','encoding':'base64'}",
                "{'key':'@b','value':'1','ttl':'soon'}",
                "{'key':'@b','value':'1','tags':['']}",
                "{'key':'@b','value':'1','contentType':'a\\nb'}",
                "{'key':'@b','value':'1','lease':1}",
                "{'key':'@a','value':'twice'}"
            })
    void one_invalid_entry_refuses_the_whole_import_by_its_key(String entry) throws IOException {
        put("kept", "1");
        var body = ("{'entries':[{'key':'@a','value':'1'}," + entry + "]}")
                .replace('\'', '"')
                .replace("@", at);

        assertThat(refused("invalid-request", writer.sendJson("POST", "/v1/import?prune=" + at, body)))
                .contains(at);

        assertThat(contents()).containsExactly("kept=1");
    }

    @Test
    void a_body_without_entries_prunes_nothing() throws IOException {
        put("kept", "1");

        for (var body : List.of("", "{}", "[]", "{\"entries\":null}")) {
            refused("invalid-request", writer.sendJson("POST", "/v1/import?prune=" + at, body));
        }

        assertThat(contents()).containsExactly("kept=1");
    }

    @Test
    void a_copy_keeps_bytes_content_type_tags_and_time_to_live() throws IOException {
        var body =
                "{'entries':[{'key':'@from/logo','value':'AP8=','encoding':'base64','contentType':'image/png','tags':['shop'],'ttl':'1h'}]}";
        ok(writer.sendJson("POST", "/v1/import", body.replace('\'', '"').replace("@", at)));

        ok(writer.post("/v1/copy?prefix=" + at + "from/&to=" + at + "to/"));

        for (var key : List.of("from/logo", "to/logo")) {
            var logo = reader.get(at + key);
            assertThat(logo.body()).containsExactly(0, -1);
            assertThat(Client.header(logo, "Content-Type")).isEqualTo("image/png");
            assertThat(Client.header(logo, "Concord-Tags")).isEqualTo("shop");
            assertThat(Client.header(logo, "Expires")).isNotEmpty();
        }
    }

    @Test
    void a_move_replaces_other_contents_only_if_asked_and_one_undo_takes_it_back() throws IOException {
        commit("from/a=1", "from/b=1", "to/b=other");
        var target = "/v1/move?prefix=" + at + "from/&to=" + at + "to/";

        assertThat(refused("precondition-failed", writer.post(target))).contains(at + "to/b");
        refused("namespace-not-found", writer.post(target + "&to-namespace=no-such-namespace"));
        var tried = ok(reader.post(target + "&overwrite&dry-run"));
        var moved = writer.post(target + "&overwrite");
        assertThat(contents()).containsExactly("to/a=1", "to/b=1");
        ok(writer.post("/v1/undo?revision=" + Client.revision(moved)));

        assertThat(differences(tried))
                .containsExactly("deleted from/a 1>", "deleted from/b 1>", "created to/a >1", "updated to/b other>1");
        assertThat(contents()).containsExactly("from/a=1", "from/b=1", "to/b=other");
    }

    @Test
    void a_prefix_can_move_into_itself() throws IOException {
        commit("a=1", "old/a=2");

        ok(writer.post("/v1/move?prefix=" + at + "&to=" + at + "old/"));

        assertThat(contents()).containsExactly("old/a=1", "old/old/a=2");
    }
}
