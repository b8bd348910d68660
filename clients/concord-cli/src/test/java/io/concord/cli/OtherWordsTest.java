package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Terminal;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherWordsTest {
    private final StringWriter err = new StringWriter();

    private int run(String line) {
        return Concord.run(Terminal.plain(new StringWriter(), err), line.split(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "set greeting hello, put",
        "SET greeting hello, put",
        "GET greeting, get",
        "del greeting, delete",
        "keys *, list",
        "ls, list",
        "incrby visits 2, increment",
        "flushdb, namespace clear",
        "endpoint health, status",
        "member list, members",
        "snapshot save file, backup create",
        "lease timetolive 7, lease get",
        "namespace rm shop, namespace delete",
        "token revocation ls, token revocation list"
    })
    void a_word_of_another_store_leads_to_its_command(String typed, String meant) {
        assertThat(run(typed)).isEqualTo(ExitCodes.USAGE);

        assertThat(err.toString().lines()).contains("Did you mean: concord " + meant + "?");
    }

    @Test
    void a_misspelled_command_leads_to_a_similar_one() {
        assertThat(run("stauts")).isEqualTo(ExitCodes.USAGE);

        assertThat(err.toString()).contains("Did you mean:", "concord status");
    }

    @Test
    void each_suggested_command_exists() {
        assertThat(OtherWords.COMMANDS.keySet())
                .allSatisfy(command -> assertThat(Concord.commandLine()
                                .parseArgs((command + " --help").split(" "))
                                .asCommandLineList())
                        .allMatch(level -> level.getUnmatchedArguments().isEmpty()));
    }
}
