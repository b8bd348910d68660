package io.concord.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The capabilities that a terminal is assumed to have. */
class TerminalTest {
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void results_and_messages_are_redrawn_only_if_their_own_stream_is_a_terminal(boolean out, boolean err) {
        var terminal = Terminal.of(Map.of("TERM", "xterm"), out, err);

        assertThat(terminal.isInteractive()).isEqualTo(out);
        assertThat(terminal.isColored()).isEqualTo(out);
        assertThat(terminal.redrawsMessages()).isEqualTo(err);
    }

    @Test
    void no_color_disables_colours_but_not_redrawn_lines() {
        var terminal = Terminal.of(Map.of("NO_COLOR", "1"), true, true);

        assertThat(terminal.isColored()).isFalse();
        assertThat(terminal.isInteractive()).isTrue();
        assertThat(Terminal.of(Map.of("NO_COLOR", ""), true, true).isColored())
                .as("as no-color.org has it")
                .isTrue();
    }

    @Test
    void a_dumb_terminal_gets_plain_text() {
        var terminal = Terminal.of(Map.of("TERM", "dumb"), true, true);

        assertThat(terminal.isInteractive()).isFalse();
        assertThat(terminal.isColored()).isFalse();
        assertThat(terminal.redrawsMessages()).isFalse();
    }
}
