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
    void a_row_with_too_many_cells_is_refused() {
        var table = new Table("NAME");

        assertThatThrownBy(() -> table.row("a", "b")).isInstanceOf(IllegalArgumentException.class);
    }
}
