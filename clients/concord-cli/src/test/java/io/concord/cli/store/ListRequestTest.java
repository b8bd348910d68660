package io.concord.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Shell;
import io.concord.transport.Request;
import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The HTTP requests behind folders, counts and search. */
class ListRequestTest {
    @RegisterExtension
    final Shell shell = new Shell();

    private JsonObject page(String query) {
        return shell.json("GET", "/v1/kv?" + query, "");
    }

    private static List<String> keys(JsonObject page) {
        return page.getJsonArray("entries").getValuesAs((JsonObject entry) -> entry.getString("key"));
    }

    private void assertRefused(String query, String detail, String... headers) {
        var answer = shell.http("GET", "/v1/kv?" + query, "", headers);
        assertThat(answer.statusCode()).as(query).isEqualTo(400);
        assertThat(answer.body()).contains(detail);
    }

    @Test
    void all_pages_of_folders_show_one_revision() {
        var separator = ":" + Character.toString(Character.MAX_CODE_POINT);
        shell.given("put a 1", "put b" + separator + "x 2", "put b" + separator + separator + " 3", "put c 4");
        var query = "limit=1&separator=" + Request.encoded(separator);

        var first = page(query);
        shell.given("put b" + separator + "a 5");
        var second = page(query + "&consistency=stale&cursor=" + first.getString("cursor"));
        var third = page(query + "&cursor=" + second.getString("cursor"));
        var later = page(query + "&from=" + Request.encoded(first.getString("next")));

        assertThat(keys(first)).containsExactly("a");
        assertThat(second.get("folders")).hasToString("[{\"prefix\":\"b" + separator + "\",\"count\":2}]");
        assertThat(keys(third)).containsExactly("c");
        assertThat(third).containsOnlyKeys("revision", "count", "entries", "folders");
        assertThat(later.get("folders")).hasToString("[{\"prefix\":\"b" + separator + "\",\"count\":3}]");
    }

    @Test
    void each_kind_of_page_has_its_own_members() {
        shell.given("put a Alice", "put b bob", "put c alice");

        var found = page("search=ALICE&limit=1&keys-only");

        assertThat(keys(found)).containsExactly("a");
        assertThat(found.getString("next")).isEqualTo("b");
        assertThat(keys(page("search=ALICE&cursor=" + found.getString("cursor"))))
                .containsExactly("c");
        assertThat(page("count-only&from=b")).hasToString("{\"revision\":3,\"count\":2,\"entries\":[]}");
        assertThat(page("count-only&search=alice&limit=1"))
                .hasToString("{\"revision\":3,\"count\":3,\"entries\":[],\"matches\":2,\"examined\":3}");
        assertThat(page("limit=1")).containsOnlyKeys("revision", "count", "entries", "cursor");
    }

    @Test
    void a_wrong_parameter_is_refused_by_name() {
        shell.given("put a 1", "put b 1");
        var cursor = "&cursor=" + page("search=1&limit=1").getString("cursor");

        assertRefused("separator=", "separator is empty");
        assertRefused("search=" + "a".repeat(1025), "search text has 1025 bytes; the limit is 1024");
        assertRefused("separator=/&search=a", "'separator' cannot be used with 'search'");
        assertRefused("separator=/&count-only", "'separator' cannot be used with 'count-only'");
        assertRefused("key=a&search=a", "'search'");
        for (var other : List.of("search=2", "separator=1", "prefix=")) {
            assertRefused(other + cursor, "'cursor' does not belong");
        }
        for (var name : List.of("separator", "search", "count-only")) {
            assertRefused(name + "=true", "'" + name + "' cannot be used with", "Accept", "application/x-ndjson");
        }
    }

    @Test
    void a_caller_needs_permission_to_read_the_whole_range() {
        shell.given("put shop/a/b 1", "put vault/a 1", "rules put staff --group staff --grant read:default:shop/**");
        var bob = "Bearer " + shell.token("bob", "staff");

        for (var query : List.of("separator=/", "search=1", "count-only", "search=1&prefix=shop/&from=shop/a/")) {
            var answer = shell.http("GET", "/v1/kv?" + query, "", "Authorization", bob);
            assertThat(answer.statusCode()).as(query).isEqualTo(query.contains("prefix") ? 200 : 403);
            assertThat(answer.body()).doesNotContain("vault");
        }
    }
}
