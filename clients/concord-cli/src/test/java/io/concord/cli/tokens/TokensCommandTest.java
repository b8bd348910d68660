package io.concord.cli.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Shell;
import io.concord.cli.console.JsonValues;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests and output of {@code concord token}. */
class TokensCommandTest {
    @RegisterExtension
    final Shell shell = new Shell();

    @Test
    void create_prints_only_the_token_on_standard_output() {
        assertThat(shell.concord("token create ci --group a,b --group c --grant read:*:flags/** --lifetime 7d"))
                .isZero();

        var request = shell.tap().last();
        var made = request.answerJson();
        assertThat(shell.out).hasToString(made.getString("token") + System.lineSeparator());
        assertThat(shell.err.toString())
                .contains(made.getString("id"), made.getString("expires"))
                .doesNotContain(made.getString("token"));
        assertThat(request.line() + " " + request.body())
                .isEqualTo("POST /v1/tokens {\"name\":\"ci\",\"groups\":[\"a\",\"b\",\"c\"],\"grants\":[{\"namespace\":"
                        + "\"*\",\"key\":\"flags/**\",\"verbs\":[\"read\"]}],\"lifetime\":\"7d\"}");
        assertThat(request.header("Authorization"))
                .isEqualTo("Bearer " + shell.store().token());
    }

    @Test
    void the_secret_authenticates_a_request_without_being_sent(@TempDir Path directory) throws IOException {
        var file = Files.writeString(directory.resolve("secret"), "0123456789abcdef0123456789abcdef\n");
        shell.settings.setting("concord.tokens.secret-file", file.toString());

        assertThat(shell.concord("token create ci --secret-file " + file))
                .as(shell.err.toString())
                .isZero();

        assertThat(shell.tap().last().header("Authorization"))
                .startsWith("Bearer eyJ0eXAiOiJjb25jb3JkLXNlY3JldCtqd3Qi")
                .doesNotContain("0123456789");
    }

    /** As editors and shells of Windows save it. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void a_secret_file_may_begin_with_a_byte_order_mark(String charset, @TempDir Path directory) throws IOException {
        var secret = "0123456789abcdef0123456789abcdef";
        var plain = Files.writeString(directory.resolve("plain"), secret);
        var saved = Files.write(
                directory.resolve("saved"), ("\ufeff" + secret + "\r\n").getBytes(Charset.forName(charset)));

        assertThat(SecretProof.of(saved, "c1", Instant.EPOCH)).isEqualTo(SecretProof.of(plain, "c1", Instant.EPOCH));
    }

    @Test
    @Tag("wide")
    void the_list_contains_all_pages_as_a_table_or_as_json() {
        // One more than a page has.
        var made = IntStream.rangeClosed(0, 1000)
                .parallel()
                .mapToObj(number -> create())
                .sorted(Comparator.comparing(token -> token.getString("id")))
                .toList();
        var revoked = made.get(1000);
        shell.given("token revoke " + revoked.getString("id"));
        var revokedAt =
                shell.json("GET", "/v1/tokens/" + revoked.getString("id"), "").getString("revokedAt");

        assertThat(shell.concord("token list")).isZero();

        assertThat(shell.rows().get(0)).isEqualTo("ID|NAME|GROUPS|GRANTS|CREATED|BY|EXPIRES|REVOKED");
        assertThat(shell.rows().stream().skip(1))
                .containsExactlyElementsOf(made.stream()
                        .map(token -> String.join(
                                "|",
                                token.getString("id"),
                                "ci|a,b|read+watch:*:flags/**",
                                token.getString("created"),
                                "embedded",
                                token.getString("expires"),
                                token.equals(revoked) ? revokedAt : "-"))
                        .toList());
        assertThat(shell.tap().lines())
                .containsExactly(
                        "GET /v1/tokens?limit=1000",
                        "GET /v1/tokens?limit=1000&cursor=" + made.get(999).getString("id"));

        assertThat(shell.concord("token list --output json")).isZero();

        var pages = shell.tap().requests().stream()
                .skip(2)
                .flatMap(page -> page.answerJson().getJsonArray("tokens").stream())
                .map(Object::toString)
                .toList();
        assertThat(pages).hasSize(1001);
        assertThat(shell.out.toString().lines().skip(1002))
                .containsExactly("{\"tokens\":[" + String.join(",", pages) + "]}");
    }

    @Test
    void several_tokens_are_revoked_by_their_ids_and_keys_are_rotated() {
        var first = create().getString("id");
        var second = create().getString("id");

        assertThat(shell.run("token", "revoke", first, second)).isZero();
        assertThat(shell.concord("token rotate-keys")).isZero();

        assertThat(shell.tap().lines())
                .containsExactly("DELETE /v1/tokens/" + first, "DELETE /v1/tokens/" + second, "POST /v1/tokens/keys");
        assertThat(shell.out).hasToString(shell.tap().last().answerJson().getString("id") + System.lineSeparator());
        assertThat(JsonValues.objects(shell.json("GET", "/v1/tokens", ""), "tokens"))
                .hasSize(2)
                .allMatch(token -> token.getBoolean("revoked"));
    }

    private JsonObject create() {
        return shell.json("POST", "/v1/tokens", """
                {"name":"ci","lifetime":"1d","groups":["a","b"],\
                "grants":[{"namespace":"*","key":"flags/**","verbs":["read","watch"]}]}""");
    }
}
