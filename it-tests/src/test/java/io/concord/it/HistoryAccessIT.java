package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that access rules decide about versions, undo, import, copy and move. */
@OnBothHosts
class HistoryAccessIT extends HistoryContract {
    private static final String RULE = "/v1/rules/history-access";

    private final Client bob;
    private long first;
    private long mixed;

    HistoryAccessIT(Host host) {
        super(host);
        this.bob = new Client(host.endpoint("n1"), host.token("bob", TokenGroup.WRITER, Duration.ofHours(1)));
    }

    @BeforeEach
    void writeEntriesAndRestrictBob() throws IOException {
        first = commit("own/a=1", "seen/a=1", "blind/hidden=hidden-1", "other/hidden=hidden-1");
        mixed = commit("own/a=2", "other/hidden=hidden-2");
        var rule = """
                {"subjects":["bob"],"grants":[
                  {"namespace":"default","key":"@own/**","verbs":["read","write","delete"]},
                  {"namespace":"default","key":"@seen/**","verbs":["read"]},
                  {"namespace":"default","key":"@blind/**","verbs":["write","delete"]}]}""";
        assertThat(admin.sendJson("PUT", RULE, rule.replace("@", at)).statusCode())
                .isEqualTo(201);
    }

    @AfterEach
    void deleteRule() throws IOException {
        admin.send("DELETE", RULE, null);
    }

    @Test
    void a_refusal_names_no_key_and_no_value_that_the_caller_may_not_read() throws IOException {
        var requests = List.of(
                "GET /v1/history?prefix=@",
                "GET /v1/history?prefix=@blind/&consistency=stale",
                "GET /v1/diff?prefix=@other/&from=" + first,
                "POST /v1/undo?revision=" + mixed,
                "POST /v1/undo?dry-run&revision=" + mixed,
                "POST /v1/undo?prefix=@blind/&to=" + (first - 1),
                "POST /v1/undo?prefix=@seen/&to=" + (first - 1),
                "POST /v1/copy?prefix=@other/&to=@own/",
                "POST /v1/copy?prefix=@other/&to=@own/&dry-run",
                "POST /v1/copy?prefix=@own/&to=@blind/",
                "POST /v1/copy?prefix=@own/&to=@seen/&overwrite",
                "POST /v1/move?prefix=@seen/&to=@own/&overwrite",
                "POST /v1/import?prune=@blind/",
                "POST /v1/import?prune=@blind/&dry-run",
                "POST /v1/import?prune=@seen/",
                "GET /v1/history/policies",
                "PUT /v1/history/policies?prefix=@own/&versions=0",
                "DELETE /v1/history?key=@own/a");

        for (var request : requests) {
            assertThat(refused("forbidden", send(request))).as(request).doesNotContain("hidden");
        }
    }

    @Test
    void a_refusal_does_not_reveal_whether_a_key_has_versions() throws IOException {
        for (var request : List.of(
                "GET /v1/history?key=@blind/$",
                "GET /v1/diff?key=@blind/$",
                "GET /v1/value?key=@blind/$&revision=" + first,
                "POST /v1/undo?key=@blind/$",
                "POST /v1/undo?key=@blind/$&dry-run")) {
            assertThat(refused("forbidden", send(request.replace("$", "hidden"))))
                    .isEqualTo(refused("forbidden", send(request.replace("$", "missing")))
                            .replace("missing", "hidden"));
        }
        refused("forbidden", bob.sendJson("POST", "/v1/import", entries("blind/hidden=guess")));
        refused("forbidden", bob.sendJson("POST", "/v1/import?dry-run", entries("blind/hidden=guess")));
    }

    @Test
    void a_commit_shows_only_the_versions_that_the_caller_may_read() throws IOException {
        var page = ok(send("GET /v1/history?limit=1&revision=" + first));
        var next = ok(send("GET /v1/history?limit=1&revision=" + first + "&cursor=" + page.getString("cursor")));

        assertThat(versions(page)).containsExactly("created own/a=1");
        assertThat(versions(next)).containsExactly("created seen/a=1");
        assertThat(next).doesNotContainKey("cursor");
    }

    @Test
    void a_caller_edits_its_own_keys_but_cannot_look_the_outcome_up() throws IOException {
        ok(bob.post("/v1/undo?key=" + at + "own/a", "Idempotency-Key", at));
        ok(send("POST /v1/copy?prefix=@seen/&to=@own/copy/"));

        assertThat(versions(ok(send("GET /v1/history?limit=2&prefix=@own/"))))
                .containsExactly("created own/copy/a=1", "updated own/a=1");
        refused("forbidden", send("GET /v1/requests?id=@"));
    }

    private HttpResponse<byte[]> send(String request) throws IOException {
        var parts = request.replace("@", at).split(" ", 2);
        return parts[1].startsWith("/v1/import")
                ? bob.sendJson(parts[0], parts[1], entries())
                : bob.send(parts[0], parts[1], null);
    }
}
