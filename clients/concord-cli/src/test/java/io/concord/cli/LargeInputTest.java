package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.cli.console.NodeLimits;
import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Input past a limit is refused with the name of the limit, and no proxy is blamed. */
class LargeInputTest {
    @RegisterExtension
    final Shell shell = new Shell();

    @TempDir
    Path directory;

    @Test
    void a_large_file_is_refused_before_it_is_read() throws IOException {
        var file = directory.resolve("large");
        for (long bytes : List.of(17_000_000L, 100_000_000L, 5_000_000_000L)) {
            try (var sparse = new RandomAccessFile(file.toFile(), "rw")) {
                sparse.setLength(bytes);
            }

            refused("put k --file " + file, bytes + " bytes", "concord.limits.value-bytes-max");
            refused("txn " + file, bytes + " bytes", "concord.limits.transaction-bytes-max");
        }

        assertThat(shell.tap().requests()).isEmpty();
    }

    @Test
    void a_long_argument_is_refused_before_it_is_sent() {
        var text = "x".repeat(40_000);

        refused("get " + text, "1024 for one key");
        refused("put k v --content-type " + text, "Content-Type", "32768");
        assertThat(shell.piped("", "put k v --fence a\nb")).isEqualTo(2);

        assertThat(shell.tap().requests()).isEmpty();
    }

    @Test
    @Tag("long")
    void a_request_that_grows_past_the_limit_is_refused() {
        var entry = "{\"key\":\"a\",\"value\":1}\n";

        assertThat(shell.piped(entry.repeat(NodeLimits.BODY_BYTES_MAX / entry.length()), "txn"))
                .isEqualTo(4);

        assertThat(shell.err.toString()).contains("the limit is 16777216 for any request", "concord import");
    }

    @Test
    @Tag("long")
    void the_limits_of_the_command_line_are_the_highest_of_a_node() throws IOException {
        var setting = "concord.limits.value-bytes-max";
        shell.settings.setting(setting, String.valueOf(NodeLimits.VALUE_BYTES_MAX));
        var higher = EmbeddedConcord.builder().setting(setting, String.valueOf(NodeLimits.VALUE_BYTES_MAX + 1));

        assertThat(shell.piped("x".repeat(NodeLimits.VALUE_BYTES_MAX), "put k")).isZero();
        assertThat(shell.piped("x".repeat(NodeLimits.VALUE_BYTES_MAX + 1), "put k"))
                .isEqualTo(4);
        assertThatThrownBy(higher::start).hasMessageContaining(setting);
        assertThat(shell.piped(putOfDepth(NodeLimits.JSON_DEPTH_MAX), "txn")).isZero();
        assertThat(shell.http("POST", "/v1/txn", putOfDepth(NodeLimits.JSON_DEPTH_MAX + 1))
                        .body())
                .contains(NodeLimits.JSON_DEPTH_MAX + " levels");
        assertThat(Files.readString(Path.of("../../liberty-config/src/main/liberty/config/server.xml")))
                .contains("MessageSizeLimit=\"" + NodeLimits.BODY_BYTES_MAX + "\"")
                .contains("limitFieldSize=\"" + NodeLimits.FIELD_BYTES_MAX + "\"");
    }

    @Test
    void a_node_names_the_setting_that_limits_the_body_of_a_transaction() {
        shell.settings.setting("concord.limits.value-bytes-max", "1024");
        shell.settings.setting("concord.limits.transaction-bytes-max", "4096");

        assertThat(shell.piped("{\"then\":[]}" + " ".repeat(20_000), "txn")).isEqualTo(4);

        assertThat(shell.err.toString()).contains("concord.limits.transaction-bytes-max");
    }

    @Test
    void exhausted_memory_is_a_message() {
        var failing = new InputStream() {
            @Override
            public int read() {
                throw new OutOfMemoryError();
            }
        };

        assertThat(shell.piped(failing, List.of("put", "k"))).isEqualTo(1);

        assertThat(shell.err.toString()).startsWith("concord: the data is too large for the heap");
    }

    private static String putOfDepth(int levels) {
        return "{\"then\":[{\"op\":\"put\",\"key\":\"k\",\"value\":" + "[".repeat(levels - 3) + "]".repeat(levels - 3)
                + "}]}";
    }

    private void refused(String line, String... words) {
        assertThat(shell.piped("", line)).isEqualTo(4);
        assertThat(shell.err.toString()).contains(words).doesNotContain("proxy");
    }
}
