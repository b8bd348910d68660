package io.concord.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cli.console.CommandGroup;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.Terminal;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StringWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.ArgSpec;

/** The help of every command. */
class HelpTest {
    private static final StringWriter OUT = new StringWriter();
    private static final StringWriter ERR = new StringWriter();

    /** Shared by all tests, because building it takes longer than running it. */
    private static final CommandLine LINE = Concord.commandLine(Terminal.plain(OUT, ERR));

    @AfterEach
    void forget() {
        OUT.getBuffer().setLength(0);
        ERR.getBuffer().setLength(0);
    }

    /** A command, shown by its qualified name. Commands that picocli provides are not tested. */
    private record CommandHelp(CommandLine line) {
        boolean isOurs() {
            return line.getCommand().getClass().getName().startsWith("io.concord.");
        }

        String usage() {
            return line.getUsageMessage(Ansi.OFF);
        }

        Stream<ArgSpec> arguments() {
            return line.getCommandSpec().args().stream().filter(argument -> !argument.hidden());
        }

        @Override
        public String toString() {
            return line.getCommandSpec().qualifiedName();
        }
    }

    static Stream<CommandHelp> commands() {
        return below(LINE).filter(CommandHelp::isOurs);
    }

    /** Returns the commands without subcommands. */
    static Stream<CommandHelp> leaves() {
        return commands().filter(command -> command.line().getSubcommands().isEmpty());
    }

    /** Returns the commands that consist only of subcommands. */
    static Stream<CommandHelp> groups() {
        return commands().filter(command -> command.line().getCommand() instanceof CommandGroup);
    }

    private static Stream<CommandHelp> below(CommandLine line) {
        return Stream.concat(
                Stream.of(new CommandHelp(line)),
                line.getSubcommands().values().stream().flatMap(HelpTest::below));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void the_help_contains_no_placeholders_or_internal_names(CommandHelp command) {
        assertThat(command.usage()).doesNotContain("()").doesNotContain("null").doesNotContain("io.concord.", "${");
    }

    @ParameterizedTest
    @MethodSource("commands")
    void every_command_and_every_argument_has_a_description(CommandHelp command) {
        assertThat(command.line().getCommandSpec().usageMessage().description()).isNotEmpty();
        assertThat(command.arguments())
                .allSatisfy(argument -> assertThat(
                                Arrays.stream(argument.description()).filter(line -> !line.isBlank()))
                        .as(argument.paramLabel() + " " + argument)
                        .isNotEmpty());
    }

    /**
     * The first line also stands alone in the list of commands. Each line is wrapped separately, so a sentence must not span two.
     */
    @ParameterizedTest
    @MethodSource("commands")
    void descriptions_consist_of_whole_sentences_and_examples(CommandHelp command) {
        var description = command.line().getCommandSpec().usageMessage().description();

        assertThat(description[0]).endsWith(".");
        assertThat(description).allMatch(line -> line.startsWith("  ") || line.endsWith(".") || line.endsWith(":"));
    }

    @ParameterizedTest
    @MethodSource("commands")
    void every_command_prints_the_version(CommandHelp command) {
        assertThat(run(command, "--version")).isZero();

        assertThat(OUT.toString()).matches("concord \\d\\S+ \\(commit ([0-9a-f]{8}|unknown)\\)\\R");
    }

    @ParameterizedTest
    @MethodSource("groups")
    void a_command_group_without_a_subcommand_prints_its_usage_and_fails(CommandHelp command) {
        assertThat(run(command)).isEqualTo(ExitCodes.USAGE);

        assertThat(OUT.toString()).isEmpty();
        assertThat(ERR.toString())
                .startsWith("Usage: " + command)
                .contains(command.line().getSubcommands().keySet());
    }

    /** The command line for one command is created without the others. */
    @Test
    void the_help_of_a_command_does_not_depend_on_the_other_commands() {
        LINE.getSubcommands().forEach((name, among) -> {
            var alone = Concord.commandLine(
                            Terminal.plain(OUT, ERR),
                            InputStream.nullInputStream(),
                            OutputStream.nullOutputStream(),
                            name)
                    .getSubcommands();

            assertThat(usages(Objects.requireNonNull(alone.get(name), name))).isEqualTo(usages(among));
        });
    }

    private static List<String> usages(CommandLine line) {
        return below(line).map(CommandHelp::usage).toList();
    }

    private int run(CommandHelp command, String... arguments) {
        var words = Stream.concat(Arrays.stream(command.toString().split(" ")).skip(1), Arrays.stream(arguments));
        return LINE.execute(words.toArray(String[]::new));
    }

    @ParameterizedTest
    @MethodSource("leaves")
    void every_command_lists_its_exit_codes(CommandHelp command) {
        assertThat(command.line().getCommandSpec().usageMessage().exitCodeList())
                .containsKeys("0", "1", "2");
        assertThat(command.usage()).contains("Exit codes:");
    }
}
