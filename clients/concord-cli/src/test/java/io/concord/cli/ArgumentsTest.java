package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.console.Terminal;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Arguments reach a command exactly as the user typed them, or are refused. */
class ArgumentsTest {
    @TempDir
    Path directory;

    @Test
    void a_value_that_begins_with_an_at_sign_is_not_read_as_an_argument_file() throws IOException {
        var secret = Files.writeString(directory.resolve("secret"), "from-the-file");

        for (var value : List.of("@" + secret, "@@twice")) {
            var put = Concord.commandLine().parseArgs("put", "key", value).subcommand();

            assertThat(put.<String>matchedPositionalValue(1, "")).isEqualTo(value);
        }
    }

    @Test
    void an_argument_with_undecodable_characters_is_refused() {
        var err = new StringWriter();

        assertThat(Concord.run(Terminal.plain(new StringWriter(), err), "get", "stadt/K\uFFFDln"))
                .isEqualTo(2);
        assertThat(err.toString()).contains("'stadt/K\uFFFDln'").contains("export LC_ALL=C.UTF-8");
    }
}
