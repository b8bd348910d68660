package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.remote.FakeEndpoints;
import jakarta.json.Json;
import java.io.StringReader;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** No stored value breaks a command, or makes its output unreadable for other programs. */
class StoredValuesTest {
    private static final String FLAG = "{\"variants\":{\"on\":%s},\"defaultVariant\":\"on\",\"targeting\":%s}";
    private static final List<String> AWKWARD = List.of(
            nested(999),
            "9".repeat(5_000),
            "9".repeat(1_098) + "e9",
            "1e99999999999",
            "123e2147483647",
            "\"\\ud800\"",
            FLAG.formatted(nested(997), "{}"),
            FLAG.formatted("1", "{\"and\":".repeat(998) + "true" + "}".repeat(998)));

    @RegisterExtension
    final Shell shell = new Shell();

    private static String nested(int levels) {
        return "[".repeat(levels) + "]".repeat(levels);
    }

    /** Released command lines read answers with the default limits of this parser. */
    @Test
    void the_output_of_every_read_is_within_the_limits_of_a_usual_parser() {
        for (int i = 0; i < AWKWARD.size(); i++) {
            shell.http("PUT", "/v1/kv/flags/" + i, AWKWARD.get(i));
        }
        var range = "{\"then\":[{\"op\":\"range\",\"prefix\":\"flags/\"}]}";

        for (var read : List.of(
                "list --values",
                "watch --from-revision 1 --count " + AWKWARD.size(),
                "txn",
                "get flags/0",
                "flag list",
                "flag eval 6")) {
            assertThat(shell.piped(range, read)).as("%s: %s", read, shell.err).isZero();
            assertThat(shell.piped(range, read + " --output json")).isZero();
            assertThat(shell.out.toString().lines())
                    .as(read)
                    .isNotEmpty()
                    .allSatisfy(
                            line -> Json.createReader(new StringReader(line)).readObject());
        }
    }

    @Test
    void a_watch_shows_the_values_that_a_released_server_embeds() {
        var events = AWKWARD.stream()
                .map(value -> "{\"type\":\"put\",\"key\":\"k\",\"encoding\":\"json\",\"value\":" + value + "}")
                .collect(Collectors.joining(",", "id: 1\ndata: {\"events\":[", "]}\n\n"));
        var released = shell.endpoints.open(exchange -> {
            exchange.getResponseHeaders().add("Content-Type", "text/event-stream");
            FakeEndpoints.answer(exchange, 200, events);
        });

        assertThat(shell.concord("watch --count 1", released))
                .as(shell.err.toString())
                .isZero();

        assertThat(shell.rows()).hasSize(1 + AWKWARD.size());
        assertThat(shell.out.toString()).contains(nested(999), "9".repeat(5_000), "1e99999999999");
    }

    @Test
    @Tag("long")
    void flags_with_huge_names_many_shares_or_long_chains_are_listed_and_checked() {
        var name = "x".repeat(400_000);
        var chain = IntStream.range(1, 30_000)
                .mapToObj(i -> "\"" + i + "\":{\"$ref\":\"" + (i - 1) + "\"}")
                .collect(Collectors.joining(",", "{\"0\":\"on\",", "}"));
        var shares = IntStream.range(0, 100_000)
                .mapToObj(i -> "[" + i + "]")
                .collect(Collectors.joining(",", "{\"targeting\":{\"fractional\":[", "]}}"));
        Map.of(
                        "$evaluators",
                        chain,
                        "chain",
                        FLAG.formatted("1", "{\"$ref\":\"29999\"}"),
                        "names",
                        "{\"variants\":{\"" + name + "\":1},\"defaultVariant\":\"y" + name + "\"}",
                        "shares",
                        shares)
                .forEach((key, value) -> assertThat(shell.piped(value, "put flags/" + key))
                        .as(key)
                        .isZero());

        assertThat(shell.piped("", "flag list")).as(shell.err.toString()).isZero();
        assertThat(shell.piped("", "flag check")).isEqualTo(3);
        assertThat(shell.out.toString()).contains("more than 1000 levels");
        assertThat(shell.piped("", "flag eval chain")).isEqualTo(3);
        assertThat(shell.out.toString()).contains("the shared rule '29999' is invalid");
    }

    @Test
    void a_flag_with_half_a_character_is_not_stored_with_a_question_mark() {
        assertThat(shell.piped(FLAG.formatted("\"\\ud800\"", "{}"), "flag put a"))
                .isEqualTo(1);

        assertThat(shell.err.toString()).contains("lone surrogate");
    }
}
