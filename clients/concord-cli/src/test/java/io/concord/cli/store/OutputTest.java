package io.concord.cli.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.Shell;
import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import picocli.CommandLine;

/** Results that cannot be received or written completely. */
class OutputTest {
    @RegisterExtension
    final Shell shell = new Shell();

    /** Returns the endpoint of a server that has this value. */
    private URI holding(String value) {
        shell.given("put k " + value);
        return URI.create(shell.store().endpoint());
    }

    private int get(OutputStream bytes, URI node) {
        var terminal = Terminal.plain(shell.out, shell.err);
        var get = new GetCommand(bytes);
        get.prepare(terminal);
        return new CommandLine(get)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setExecutionExceptionHandler((failure, command, parsed) -> {
                    terminal.warn(String.valueOf(failure.getMessage()));
                    return ((CommandFailure) failure).exitCode();
                })
                .execute(
                        "k",
                        "--endpoint",
                        node.toString(),
                        "--token",
                        shell.store().token(),
                        "--timeout",
                        "1s");
    }

    @Test
    void a_value_is_written_byte_for_byte() {
        var bytes = new ByteArrayOutputStream();

        assertThat(get(bytes, holding("alice\n"))).isZero();

        assertThat(bytes.toString(StandardCharsets.UTF_8)).isEqualTo("alice\n");
    }

    @Test
    void a_value_that_cannot_be_written_is_a_failure() {
        var full = new OutputStream() {
            @Override
            public void write(int octet) throws IOException {
                throw new IOException("No space left on device");
            }
        };

        assertThat(get(full, holding("alice"))).isEqualTo(1);

        assertThat(shell.err.toString()).contains("the value cannot be written: No space left on device");
    }

    @Test
    void an_incomplete_value_is_unavailable_and_not_written() {
        var bytes = new ByteArrayOutputStream();
        var broken = shell.endpoints.open(exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write('a');
            exchange.getResponseBody().flush();
        });

        assertThat(get(bytes, broken)).isEqualTo(5);

        assertThat(bytes.size()).isZero();
        assertThat(shell.err.toString()).contains("was not received completely");
    }

    @Test
    void a_list_ends_when_its_output_is_closed() {
        shell.given("put a 1", "put b 2", "put c 3");

        assertThat(shell.concordUntil(1, "list --output json")).isEqualTo(1);

        assertThat(shell.err.toString().lines())
                .containsExactly("concord: the output could not be written completely: its reader has ended, or the"
                        + " disk is full");
    }

    /** So that all data can be read from a node that has lost its majority. */
    @Test
    void the_option_stale_is_sent_with_every_kind_of_read() {
        shell.given("put k v");

        for (var command : List.of("get k", "list --values", "namespace list")) {
            assertThat(shell.concord(command + " --stale --output json"))
                    .as(command)
                    .isZero();
        }

        assertThat(shell.tap().lines()).hasSize(3).allMatch(query -> query.contains("consistency=stale"));
    }

    @Test
    void a_command_fails_if_its_result_cannot_be_written() {
        assertThat(shell.concordUntil(0, "namespace list --output json")).isEqualTo(1);

        assertThat(shell.err.toString()).contains("the output could not be written completely");
    }
}
