package io.concord.cli.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class TableTest {
    @Test
    void columns_fit_their_widest_cell_and_control_characters_are_escaped() {
        var table = new Table("NAME", "VALUE").row("a", "1").row("longer\u001b[2J", "");

        assertThat(table.toString().lines())
                .containsExactly("NAME             VALUE", "a                1", "longer\\u{1b}[2J  -");
    }

    @Test
    void a_huge_cell_does_not_widen_the_other_rows() {
        var huge = "x".repeat(1_000);

        var table = new Table("NAME", "VALUE").row(huge, "1").row("a", "2");

        assertThat(table.toString().lines()).containsExactly("NAME  VALUE", huge + "  1", "a     2");
    }

    /** If each row searched for the width of its column, this would take an hour. */
    @Test
    void a_table_can_have_many_rows() {
        var table = new Table("NAME", "VALUE");
        for (int row = 0; row < 300_000; row++) {
            table.row("a", "b");
        }

        assertThat(table.toString().lines().count()).isEqualTo(300_001);
    }

    @Test
    void a_row_with_too_many_cells_is_refused() {
        var table = new Table("NAME");

        assertThatThrownBy(() -> table.row("a", "b")).isInstanceOf(IllegalArgumentException.class);
    }
}
