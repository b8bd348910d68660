package io.concord.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** The progress of long operations, on a terminal and in a file. */
class ProgressTest {
    private static final long MIB = 1024 * 1024;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    void a_file_gets_a_line_for_each_quarter() {
        var progress = new Progress(Terminal.plain(out, err), "restore", 8 * MIB);

        for (var bytes = 0; bytes <= 8; bytes++) {
            progress.accept(bytes * MIB);
        }
        progress.close();

        assertThat(err.toString().lines())
                .containsExactly(
                        "restore: 2 of 8 MiB (25 %)",
                        "restore: 4 of 8 MiB (50 %)", "restore: 6 of 8 MiB (75 %)", "restore: 8 of 8 MiB (100 %)");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void a_file_gets_a_line_each_time_the_size_has_doubled_if_the_total_is_unknown() {
        var progress = new Progress(Terminal.plain(out, err), "backup", 0);

        for (var bytes : new long[] {1, 15, 16, 20, 40, 63, 300}) {
            progress.accept(bytes * MIB);
        }

        assertThat(err.toString().lines()).containsExactly("backup: 16 MiB", "backup: 40 MiB", "backup: 300 MiB");
    }

    /** Results may go elsewhere at the same time: {@code concord backup create --output json | jq}. */
    @Test
    void a_terminal_gets_one_line_that_is_redrawn_and_finally_erased() {
        var terminal = new Terminal(new PrintWriter(out), new PrintWriter(err), false, true, false, false, null);
        var progress = new Progress(terminal, "backup", 0);

        progress.accept(3 * MIB);
        progress.close();

        assertThat(err).hasToString("\r\u001b[2Kbackup: 3 MiB\r\u001b[2K");
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void a_file_gets_no_line_for_a_small_step() {
        Progress.ofStep(Terminal.plain(out, err), "verify", MIB).accept(MIB);
        Progress.ofStep(Terminal.plain(out, err), "verify", 64 * MIB).accept(32 * MIB);

        assertThat(err.toString().lines()).containsExactly("verify: 32 of 64 MiB (50 %)");
    }

    @Test
    void messages_in_a_file_are_not_redrawn_even_if_results_go_to_a_terminal() {
        var terminal = new Terminal(new PrintWriter(out), new PrintWriter(err, true), true, false, true, false, null);

        new Progress(terminal, "restore", 4 * MIB).accept(4 * MIB);

        assertThat(err.toString()).isEqualTo("restore: 4 of 4 MiB (100 %)" + System.lineSeparator());
    }
}
