package io.concord.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Concord;
import io.concord.cli.Shell;
import io.concord.cli.console.Terminal;
import io.concord.cli.remote.FakeEndpoints;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that the commands store and show. */
class ValuesTest {
    @RegisterExtension
    final Shell shell = new Shell();

    @Test
    void text_is_stored_with_its_charset_and_other_bytes_without_one() {
        var text = "K\u00f6ln".getBytes(StandardCharsets.UTF_8);

        assertThat(storedType(text)).isEqualTo("text/plain; charset=utf-8");
        assertThat(storedType(text, "--content-type", "text/csv")).isEqualTo("text/csv; charset=utf-8");
        assertThat(storedType(text, "--content-type", "text/csv;charset=utf-8")).isEqualTo("text/csv;charset=utf-8");
        assertThat(storedType(text, "--content-type", "application/json")).isEqualTo("application/json");
        assertThat(storedType(new byte[] {'K', (byte) 0xf6, 'l', 'n'})).isEqualTo("text/plain");
    }

    @Test
    void a_missing_value_is_not_stored_as_an_empty_one() {
        assertThat(put(new byte[0], "http://127.0.0.1:1")).isEqualTo(2);

        assertThat(shell.err.toString()).contains("standard input is empty");
    }

    /** With {@code curl -d true}, the content type is that of a form. */
    @Test
    void the_list_shows_text_as_text_whatever_its_content_type() {
        shell.http("PUT", "/v1/kv/a", "true", "Content-Type", "application/x-www-form-urlencoded");
        assertThat(put(new byte[] {(byte) 0xff}, shell.store().endpoint())).isZero();

        assertThat(shell.concord("list --values")).as(shell.err.toString()).isZero();

        assertThat(shell.out.toString().lines()).anyMatch(line -> line.startsWith("a ") && line.endsWith(" true"));
        assertThat(shell.out.toString().lines()).anyMatch(line -> line.startsWith("k ") && line.endsWith(" /w=="));
    }

    @Test
    void listed_entries_are_put_back_by_a_transaction() throws IOException {
        shell.given("namespace create shop", "put -n shop a old", "put -n shop b older");
        assertThat(shell.concord("list -n shop --values --output json")).isZero();
        var entries = shell.out.toString().replace("\"old", "\"new");

        assertThat(transactionOf(entries))
                .isEqualTo(entries.lines()
                        .map(entry -> entry.replaceFirst("}$", ",\"op\":\"put\"}"))
                        .collect(Collectors.joining(",", "{\"then\":[", "]}")));
        assertThat(shell.read("/v1/namespaces/shop/kv/a")).isEqualTo("new");
        assertThat(shell.read("/v1/namespaces/shop/kv/b")).isEqualTo("newer");
    }

    /** As editors and jq format it. */
    @Test
    void an_entry_with_several_lines_is_put_back_by_a_transaction() throws IOException {
        shell.given("put a 0");

        assertThat(transactionOf("{\n  \"key\": \"a\",\n  \"revision\": 1,\n  \"value\": 1\n}\n"))
                .isEqualTo("{\"then\":[{\"key\":\"a\",\"revision\":1,\"value\":1,\"op\":\"put\"}]}");
        assertThat(shell.read("/v1/kv/a")).isEqualTo("1");
    }

    /** As proxies change the tag when they compress or rewrite an answer. */
    @ParameterizedTest
    @ValueSource(strings = {"\"7\"", "W/\"7\"", "\"7-gzip\""})
    void the_revision_of_an_entry_is_shown_whatever_a_proxy_makes_of_its_tag(String tag) {
        var node = shell.endpoints.open(exchange -> {
            exchange.getResponseHeaders().add("ETag", tag);
            FakeEndpoints.answer(exchange, 200, "x");
        });

        assertThat(shell.concord("get k --output json", node))
                .as(shell.err.toString())
                .isZero();

        assertThat(shell.out.toString()).contains("\"revision\":7,");
    }

    @Test
    void endpoints_may_be_separated_by_blanks_and_must_not_contain_an_underscore() {
        var node = shell.store().endpoint();

        assertThat(put(new byte[] {'x'}, node + " , " + node))
                .as(shell.err.toString())
                .isZero();
        assertThat(put(new byte[] {'x'}, "http://concord_n1:9280")).isEqualTo(2);

        assertThat(shell.err.toString()).contains("'http://concord_n1:9280' has an underscore in its host name");
    }

    /** Returns what the command sends if its file has this text. */
    private String transactionOf(String text) throws IOException {
        var file = Files.writeString(Files.createTempFile(Path.of("target"), "entries", ".json"), text);
        assertThat(shell.concord("txn " + file)).as(shell.err.toString()).isZero();
        return shell.tap().last().body();
    }

    private String storedType(byte[] value, String... options) {
        assertThat(put(value, shell.tap().endpoint().toString(), options))
                .as(shell.err.toString())
                .isZero();
        var sent = String.valueOf(shell.tap().last().header("Content-Type"));
        assertThat(shell.concord("list --output json")).isZero();
        assertThat(shell.tap().last().answerJson().getString("contentType")).isEqualToIgnoringWhitespace(sent);
        return sent;
    }

    private int put(byte[] input, String endpoints, String... options) {
        var arguments = new ArrayList<>(List.of(
                "put", "k", "--endpoint", endpoints, "--token", shell.store().token()));
        arguments.addAll(List.of(options));
        return Concord.commandLine(
                        Terminal.plain(shell.out, shell.err),
                        new ByteArrayInputStream(input),
                        OutputStream.nullOutputStream(),
                        "put")
                .execute(arguments.toArray(String[]::new));
    }
}
