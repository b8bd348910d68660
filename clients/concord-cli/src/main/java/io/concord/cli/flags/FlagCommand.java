package io.concord.cli.flags;

import io.concord.cli.console.CommandGroup;
import java.io.InputStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code concord flag}. */
@Command(name = "flag", description = "Changes, lists, checks and evaluates feature flags.")
public final class FlagCommand extends CommandGroup {
    private FlagCommand() {}

    /** Returns the command with its subcommands. {@code flag put} reads the input if it has no file. */
    public static CommandLine line(InputStream input) {
        return new CommandLine(new FlagCommand())
                .addSubcommand(new SetFlagCommand())
                .addSubcommand(new PutFlagCommand(input))
                .addSubcommand(new ListFlagsCommand())
                .addSubcommand(new CheckFlagsCommand())
                .addSubcommand(new EvalFlagCommand());
    }
}
