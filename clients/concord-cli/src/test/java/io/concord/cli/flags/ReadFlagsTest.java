package io.concord.cli.flags;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Concord;
import io.concord.cli.Shell;
import io.concord.cli.console.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code flag list}, {@code flag check} and {@code flag eval}. */
class ReadFlagsTest {
    private static final String PRICE = """
            {"variants": {"old": 10, "new": 9.50}, "defaultVariant": "old", "metadata": {"team": "shop"},
             "targeting": {"if": [{"$ref": "staff"}, "new", {"var": "variant"}]}}""";
    private static final String TYPO = "{\"variants\": {\"on\": true},\n \"targeting\": {\"iff\": []}}";

    @RegisterExtension
    final Shell shell = new Shell();

    private void storeFlags() {
        shell.http(
                "PUT", "/v1/kv/flags/$evaluators", "{\"staff\": {\"==\": [{\"var\": \"user.id\"}, 9007199254740993]}}");
        shell.http("PUT", "/v1/kv/flags/price", PRICE, "Content-Type", "application/octet-stream");
        shell.http("PUT", "/v1/kv/flags/typo", TYPO);
        shell.given("flag set dashboard on --percent 10");
    }

    @Test
    void the_list_has_each_flag_with_its_state_and_shares() {
        storeFlags();

        assertThat(shell.concord("flag list")).isZero();

        assertThat(shell.rows())
                .containsExactly(
                        "FLAG|STATE|VARIANTS|DEFAULT|RULES|MISTAKES",
                        "dashboard|ENABLED|on,off|off|on 10 %, off 90 %|-",
                        "price|ENABLED|old,new|old|custom|-",
                        "typo|INVALID|on|-|custom|1, see 'concord flag check'");
    }

    @Test
    void the_check_names_the_mistakes_of_stored_flags() {
        storeFlags();

        assertThat(shell.concord("flag check")).isEqualTo(3);
        assertThat(shell.concord("flag check price")).isZero();
        assertThat(shell.concord("flag check prize")).isEqualTo(7);

        assertThat(shell.rows())
                .containsExactly(
                        "'typo', line 2: unknown operation 'iff'; did you mean 'if'?", "no mistakes in 1 flag");
        assertThat(shell.err.toString()).contains("did you mean 'price'?");
    }

    @Test
    void a_file_is_checked_and_evaluated_without_a_cluster(@TempDir Path directory) throws IOException {
        var typo = Files.writeString(directory.resolve("typo.json"), TYPO).toString();
        var good = Files.writeString(
                        directory.resolve("flags.yaml"), "flags: {a: {variants: {on: 1}, defaultVariant: on}}")
                .toString();
        var terminal = Terminal.plain(shell.out, shell.err);

        assertThat(Concord.run(terminal, "flag", "check", "--file", typo)).isEqualTo(3);
        assertThat(Concord.run(terminal, "flag", "check", "--file", good)).isZero();
        assertThat(Concord.run(terminal, "flag", "eval", "a", "--file", good)).isZero();

        assertThat(shell.rows()).contains("no mistakes in 1 flag", "value|1", "reason|STATIC");
    }

    @Test
    void an_evaluation_shows_value_variant_and_reason() {
        storeFlags();

        assertThat(shell.concord("flag eval price --output json --context {\"user\":{\"id\":9007199254740993}}"))
                .isZero();
        assertThat(shell.concord("flag eval price --output json --context {\"user\":{\"id\":9007199254740992}}"))
                .isZero();

        assertThat(shell.rows())
                .containsExactly(
                        "{\"flag\":\"price\",\"value\":9.50,\"variant\":\"new\",\"reason\":\"TARGETING_MATCH\",\"metadata\":{\"team\":\"shop\"}}",
                        "{\"flag\":\"price\",\"value\":10,\"variant\":\"old\",\"reason\":\"DEFAULT\",\"metadata\":{\"team\":\"shop\"}}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            price --context {"variant":"free"}     | 3 | a rule chose 'free'
            typo                                   | 3 | did you mean 'if'?
            prices                                 | 7 | did you mean 'price'?
            price --context country=DE             | 2 | --context must be a JSON object
            price --context {"targetingKey":7}     | 2 | it must be a text
            """)
    void an_evaluation_that_fails_names_the_cause(String arguments, int code, String cause) {
        storeFlags();

        assertThat(shell.concord("flag eval " + arguments)).isEqualTo(code);

        assertThat(shell.out + "" + shell.err).contains(cause);
    }

    @Test
    void an_unavailable_cluster_is_no_empty_list() {
        var fault = shell.store().makeUnavailable();

        assertThat(shell.concord("flag check --timeout 300ms")).isEqualTo(5);

        fault.close();
        assertThat(shell.out.toString()).isEmpty();
    }
}
