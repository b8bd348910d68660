package io.concord.cli.flags;

import io.concord.cli.console.CommandGroup;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code concord flag}. */
@Command(name = "flag", description = "Changes, lists, checks and evaluates feature flags.")
public final class FlagCommand extends CommandGroup {
    private FlagCommand() {}

    /** Returns the command with its subcommands. */
    public static CommandLine line() {
        return new CommandLine(new FlagCommand())
                .addSubcommand(new SetFlagCommand())
                .addSubcommand(new PutFlagCommand())
                .addSubcommand(new ListFlagsCommand())
                .addSubcommand(new CheckFlagsCommand())
                .addSubcommand(new EvalFlagCommand());
    }
}
