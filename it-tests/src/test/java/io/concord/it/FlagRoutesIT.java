package io.concord.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.dev.keys.TokenGroup;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the routes below {@code /v1/flags} and {@code /ofrep}. The JSON has single quotes. */
@OnBothHosts
class FlagRoutesIT {
    private static final String SWITCH = "{'variants': {'on': true, 'off': false}, 'defaultVariant': 'off'";

    private final String prefix = "flags-" + UUID.randomUUID() + "/";
    private final Client reader;
    private final Client writer;
    private final Host host;

    FlagRoutesIT(Host host) {
        this.host = host;
        reader = host.client("n2", TokenGroup.READER);
        writer = host.client("n1", TokenGroup.WRITER);
    }

    private static String quoted(String json) {
        return json.replace('\'', '"');
    }

    private long put(String name, String json) throws IOException {
        return Client.revision(writer.put(prefix + name, quoted(json)));
    }

    private JsonObject get(String route, String query) throws IOException {
        var answer = reader.send("GET", "/v1/flags" + route + "?prefix=" + prefix + query, null);
        assertThat(answer.statusCode()).as(Client.text(answer)).isEqualTo(200);
        return Client.json(answer);
    }

    private HttpResponse<byte[]> post(String route, String flag, String body) throws IOException {
        return reader.sendJson("POST", "/v1/flags/" + route + "?prefix=" + prefix + "&flag=" + flag, quoted(body));
    }

    /** Returns name and state of the flags on all pages. */
    private List<String> listed(String query) throws IOException {
        var flags = new ArrayList<String>();
        for (var after = ""; ; ) {
            var page = get("", query + after);
            page.getJsonArray("flags")
                    .getValuesAs(JsonObject.class)
                    .forEach(flag -> flags.add(flag.getString("name") + " " + flag.getString("state")));
            if (!page.containsKey("cursor")) {
                return flags;
            }
            after = "&cursor=" + page.getString("cursor");
        }
    }

    @Test
    void a_list_describes_each_flag() throws IOException {
        long revision = put("a", SWITCH + ", 'targeting': {'fractional': [['on', 1], ['off', 199]]},\n'stat': 1}");

        var flag = get("", "").getJsonArray("flags").getJsonObject(0);

        assertThat(flag).isEqualTo(Client.json(quoted("""
                {'name': 'a', 'revision': %d, 'state': 'ENABLED', 'defaultVariant': 'off', 'hasOwnRules': false,
                 'variants': [{'name': 'on', 'value': 'true'}, {'name': 'off', 'value': 'false'}],
                 'split': [{'variant': 'on', 'percent': 0.5}, {'variant': 'off', 'percent': 99.5}],
                 'mistakes': [{'line': 2, 'message': 'unknown member `stat`; did you mean `state`?', 'fatal': false}]}""".formatted(revision)).replace('`', '\'')));
    }

    @Test
    void pages_have_each_flag_once_also_around_one_that_is_too_deep() throws IOException {
        put("$evaluators", "{}");
        put("a", SWITCH + "}");
        put("deep", "[".repeat(500) + "]".repeat(500));
        put("shop/Cart", SWITCH + ", 'state': 'DISABLED'}");
        put("shop/typo", "{");

        var all = List.of("a ENABLED", "deep UNCHECKED", "shop/Cart DISABLED", "shop/typo INVALID");
        assertThat(listed("")).isEqualTo(all);
        assertThat(listed("&limit=1")).isEqualTo(all);
        assertThat(listed("&below=shop/")).isEqualTo(all.subList(2, 4));
        assertThat(listed("&search=cART")).containsExactly("shop/Cart DISABLED");
        assertThat(get("/definition", "&flag=deep").getString("text")).startsWith("[[");
    }

    @Test
    void an_evaluation_uses_shared_rules_and_exact_numbers() throws IOException {
        put("$evaluators", "{'vip': {'==': [{'var': 'id'}, 9007199254740993]}}");
        put(
                "a",
                "{'variants': {'high': 9007199254740995, 'low': 1}, 'defaultVariant': 'low',"
                        + " 'targeting': {'if': [{'$ref': 'vip'}, 'high']}}");

        var vip = Client.json(post("evaluate", "a", "{'id': 9007199254740993}"));
        var neighbour = Client.json(post("evaluate", "a", "{'id': 9007199254740992}"));

        assertThat(vip)
                .isEqualTo(Client.json(quoted(
                        "{'name': 'a', 'reason': 'TARGETING_MATCH', 'variant': 'high', 'value': '9007199254740995'}")));
        assertThat(neighbour.getString("reason")).isEqualTo("DEFAULT");
    }

    @Test
    void a_preview_changes_only_what_it_must_and_stores_nothing() throws IOException {
        var text =
                SWITCH + ",\r\n\t'x': 1.50e30, // kept\r\n\t'targeting': {'fractional': [['on', %d],['off',%d]]} }\r\n";
        long revision = put("a", text.formatted(10, 90));

        var preview = Client.json(post("preview", "a", "{'variant': 'on', 'percent': 25}"));

        assertThat(preview.getString("text")).isEqualTo(quoted(text.formatted(25, 75)));
        assertThat(preview.getJsonNumber("revision").longValue()).isEqualTo(revision);
        assertThat(get("/definition", "&flag=a").getString("text")).isEqualTo(quoted(text.formatted(10, 90)));
    }

    @Test
    void a_draft_is_checked_without_a_stored_flag() throws IOException {
        var draft = Json.createObjectBuilder().add("text", quoted(SWITCH + ", 'targeting': {'$ref': 'staff'}}"));

        var preview = Client.json(post("preview", "new", draft.build().toString()));

        assertThat(preview.getString("state")).isEqualTo("INVALID");
        assertThat(preview.getJsonArray("mistakes").toString()).contains("unknown shared rule 'staff'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            preview  | a       | {'variant': 'on'}                 | 400 | has rules of its own
            preview  | a       | {'variant': 'on', 'percent': 101} | 400 | between 0 and 100
            preview  | a       | {'percent': 1}                    | 400 | needs a 'variant'
            preview  | a       | {'state': 'off'}                  | 400 | ENABLED or DISABLED
            preview  | a       | {'text': '[]', 'variant': 'on'}   | 400 | not a JSON object
            preview  | a       | {'edit': {'action': 'stop'}}      | 400 | must be force, resume
            preview  | a       | {'edit': {'action': 'remove', 'path': [-1]}} | 400 | whole numbers from 0
            preview  | a       | {'edit': {'action': 'remove', 'value': 'x'}} | 400 | in double quotes
            preview  | a       | {'edit': {'action': 'share', 'variant': 'on', 'percent': 0.0001}} | 400 | three decimals
            preview  | missing | {}                                | 404 | there is no flag 'missing'
            evaluate | ``      | {}                                | 400 | the name of a flag
            evaluate | a       | {'targetingKey': 7}               | 400 | put it in quotes
            evaluate | a       | {'n': 1e999999}                   | 400 | too large
            evaluate | a       | {}                                | 413 | exceeds the limit
            """)
    void a_refusal_names_its_cause(String route, String flag, String body, int status, String cause)
            throws IOException {
        var doubled = "{'cat': [{'var': 'accumulator'}, {'var': 'accumulator'}]}";
        put("a", SWITCH + ", 'targeting': {'reduce': [[" + "1,".repeat(64) + "1], " + doubled + ", 'a']}}");

        var answer = post(route, flag, body);

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(Client.json(answer).getString("detail")).contains(cause);
    }

    @Test
    void a_caller_needs_read_on_the_flags_and_on_the_shared_rules_that_they_use() throws IOException {
        put("$evaluators", "{'hidden': true}");
        put("other", SWITCH + "}");
        put("shop/a", SWITCH + "}");
        put("shop/b", SWITCH + ", 'targeting': {'$ref': 'typo'}}");
        var admin = host.client("n1", TokenGroup.ADMIN);
        var bob = new Client(host.endpoint("n1"), host.token("bob", TokenGroup.READER, Duration.ofHours(1)));
        var rule = "{'subjects': ['bob'], 'grants': [{'namespace': 'default', 'key': '@shop/**', 'verbs': ['read']}]}";
        admin.sendJson("PUT", "/v1/rules/flag-routes", quoted(rule).replace("@", prefix));
        try {
            var own = Client.text(bob.send("GET", "/v1/flags?below=shop/&prefix=" + prefix, null));

            assertThat(own).contains("ENABLED", "UNCHECKED").doesNotContain("hidden");
            assertThat(bob.send("GET", "/v1/flags?prefix=" + prefix, null).statusCode())
                    .isEqualTo(403);
            assertThat(bob.send("GET", "/v1/flags/definition?flag=other&prefix=" + prefix, null)
                            .statusCode())
                    .isEqualTo(403);
            // Another caller has the flags compiled first.
            admin.sendJson("POST", "/ofrep/v1/evaluate/flags?prefix=" + prefix, "{}");
            for (var path : List.of("", "/other", "/shop/a", "/shop/b")) {
                var answer = bob.sendJson("POST", "/ofrep/v1/evaluate/flags" + path + "?prefix=" + prefix, "{}");
                assertThat(answer.statusCode()).as(path).isEqualTo(path.equals("/shop/a") ? 200 : 403);
            }
            for (var route : List.of("evaluate", "preview")) {
                var target = "/v1/flags/" + route + "?prefix=" + prefix + "&flag=";
                assertThat(bob.sendJson("POST", target + "shop/a", "{}").statusCode())
                        .isEqualTo(200);
                assertThat(bob.sendJson("POST", target + "shop/b", "{}").statusCode())
                        .isEqualTo(403);
                assertThat(bob.sendJson("POST", target + "other", "{}").statusCode())
                        .isEqualTo(403);
            }
        } finally {
            admin.send("DELETE", "/v1/rules/flag-routes", null);
        }
    }

    @Test
    void the_deepest_context_is_refused() throws IOException {
        put("a", SWITCH + "}");

        var answer = post("evaluate", "a", "{'a': " + "[".repeat(990) + "]".repeat(990) + "}");

        assertThat(answer.statusCode()).isEqualTo(413);
        assertThat(Client.text(answer)).contains("more than 100 levels");
    }

    private HttpResponse<byte[]> resolve(String path, String body) throws IOException {
        return reader.sendJson("POST", "/ofrep/v1/evaluate/flags" + path + "?prefix=" + prefix, quoted(body));
    }

    @ParameterizedTest
    @ValueSource(strings = {"false", "'grün'", "9007199254740993", "1.0", "{'sizes':[1,null]}"})
    void ofrep_returns_a_value_with_its_type(String value) throws IOException {
        put("shop/a", "{'variants': {'x': " + value + "}, 'defaultVariant': 'x', 'metadata': {'team': 'shop'}}");

        assertThat(Client.text(resolve("/shop/a", "{}")))
                .isEqualTo(quoted("{'key':'shop/a','reason':'STATIC','variant':'x','value':" + value
                        + ",'metadata':{'team':'shop'}}"));
    }

    @Test
    void ofrep_returns_no_value_for_a_disabled_flag() throws IOException {
        put("a", SWITCH + ", 'state': 'DISABLED'}");

        assertThat(Client.text(resolve("/a", "{}")))
                .isEqualTo(quoted("{'key':'a','reason':'DISABLED','variant':'','metadata':{}}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            missing     | {}                               | 404 | FLAG_NOT_FOUND
            $evaluators | {}                               | 404 | FLAG_NOT_FOUND
            broken      | {}                               | 400 | PARSE_ERROR
            a           | {'context': {'wish': 'maybe'}}   | 400 | GENERAL
            a           | {'context': {'targetingKey': 7}} | 400 | INVALID_CONTEXT
            a           | {'context': []}                  | 400 | INVALID_CONTEXT
            a           | {                                | 400 | INVALID_CONTEXT
            """)
    void ofrep_has_the_errors_of_its_protocol(String flag, String body, int status, String code) throws IOException {
        put("$evaluators", "{}");
        put("broken", "{");
        put("a", SWITCH + ", 'targeting': {'var': 'wish'}}");

        var answer = resolve("/" + flag, body);

        assertThat(answer.statusCode()).isEqualTo(status);
        assertThat(Client.header(answer, "Content-Type")).startsWith("application/json");
        assertThat(Client.json(answer).getString("key")).isEqualTo(flag);
        assertThat(Client.json(answer).getString("errorCode")).isEqualTo(code);
    }

    @Test
    void ofrep_evaluates_all_flags_also_after_one_that_fails() throws IOException {
        put("$evaluators", "{}");
        put("deep", "[".repeat(200));
        put("switch", SWITCH + "}");

        assertThat(results("{}")).containsExactly("GENERAL", "off");
    }

    @Test
    void ofrep_evaluates_thirty_long_lists_beside_a_wasteful_flag() throws IOException {
        var doubled = "{'cat': [{'var': 'accumulator'}, {'var': 'accumulator'}]}";
        put("a", SWITCH + ", 'targeting': {'reduce': [[" + "1,".repeat(64) + "1], " + doubled + ", 'a']}}");
        var users = "'customer@acme.com',".repeat(4_999) + "'alice'";
        for (int i = 0; i < 30; i++) {
            put("list-" + i, SWITCH + ", 'targeting': {'if': [{'in': [{'var': 'id'}, [" + users + "]]}, 'on']}}");
        }
        put("switch", SWITCH + "}");

        var results = results("{'context': {'id': 'alice'}}");

        assertThat(results).hasSize(32).startsWith("GENERAL").endsWith("off");
        assertThat(results.subList(1, 31)).containsOnly("on");
    }

    @Test
    void ofrep_limits_the_size_of_all_values() throws IOException {
        for (int i = 0; i < 3; i++) {
            put("large-" + i, "{'variants': {'x': [" + "1,".repeat(100_000) + "1]}, 'defaultVariant': 'x'}");
        }

        put("switch", "{'variants': {'on': true}, 'defaultVariant': 'on'}");

        assertThat(results("{}")).containsExactly("x", "x", "GENERAL", "on");
    }

    @Test
    void ofrep_follows_changes_of_a_flag_and_of_its_shared_rules() throws IOException {
        put("a", SWITCH + ", 'targeting': {'$ref': 'choice'}}");
        assertThat(results("{}")).containsExactly("PARSE_ERROR");
        put("$evaluators", "{'choice': 'on'}");
        assertThat(results("{}")).containsExactly("on");
        put("$evaluators", "{'choice': 'off'}");
        assertThat(results("{}")).containsExactly("off");
        put("a", SWITCH + ", 'targeting': {'if': [true, 'on']}}");
        assertThat(results("{}")).containsExactly("on");
    }

    /** Returns the variant or the error code of each flag. */
    private List<String> results(String body) throws IOException {
        return Client.json(resolve("", body))
                .getJsonArray("flags")
                .getValuesAs((JsonObject result) -> result.getString("variant", result.getString("errorCode", "")));
    }

    @Test
    void the_etag_of_all_flags_changes_with_their_results() throws IOException {
        put("a", SWITCH + ", 'targeting': {'var': 'wish'}}");
        var tag = Client.header(resolve("", "{}"), "ETag");

        assertThat(statusWithTag(tag, "{}")).isEqualTo(304);
        assertThat(statusWithTag(tag, "{'context': {'wish': 'on'}}")).isEqualTo(200);
        put("b", SWITCH + "}");
        assertThat(statusWithTag(tag, "{}")).isEqualTo(200);
    }

    private int statusWithTag(String tag, String body) throws IOException {
        String[] headers = {"Content-Type", "application/json", "If-None-Match", tag};
        var bytes = quoted(body).getBytes(StandardCharsets.UTF_8);
        return reader.send("POST", "/ofrep/v1/evaluate/flags?prefix=" + prefix, bytes, headers)
                .statusCode();
    }

    @Test
    void concurrent_callers_all_get_their_evaluation() throws Exception {
        // The list makes an evaluation slower than its request, so that requests wait.
        put(
                "a",
                SWITCH + ", 'targeting': {'if': [{'in': [{'var': 'id'}, [" + "1,".repeat(5_000)
                        + "1]]}, 'on', 'off']}}");
        Callable<List<Integer>> caller = () -> List.of(
                resolve("/a", "{}").statusCode(), post("evaluate", "a", "{}").statusCode());
        var threads = Executors.newFixedThreadPool(96);

        try {
            for (var statuses : threads.invokeAll(Collections.nCopies(96, caller))) {
                assertThat(statuses.get()).containsOnly(200);
            }
        } finally {
            threads.shutdownNow();
        }
    }
}
