package io.concord.cli.console;

import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * A command that prints its result to a terminal. It has {@code --help}, which lists the exit codes. A subclass describes only
 * those that differ from its superclass.
 */
@Command(
        mixinStandardHelpOptions = true,
        exitCodeListHeading = "%nExit codes:%n",
        exitCodeList = {ExitCodes.OK_TEXT, ExitCodes.FAILED_TEXT, ExitCodes.USAGE_TEXT})
public abstract class TerminalCommand implements Callable<Integer> {
    private @Nullable Terminal terminal;
    private StandardInput standardInput = new StandardInput(System.in);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    /** Sets the terminal, and completes the exit codes of this command with those that its superclasses describe. */
    public void prepare(Terminal ofCommand) {
        terminal = ofCommand;
        var codes = new TreeMap<String, String>(Comparator.comparing(Integer::valueOf));
        for (Class<?> type = getClass(); type != null; type = type.getSuperclass()) {
            var command = type.getDeclaredAnnotation(Command.class);
            for (var code : command == null ? new String[0] : command.exitCodeList()) {
                int colon = code.indexOf(':');
                codes.putIfAbsent(code.substring(0, colon), code.substring(colon + 1));
            }
        }
        spec.usageMessage().exitCodeList(codes);
    }

    /** Sets the input that {@code -} stands for. */
    public void readFrom(StandardInput ofCommand) {
        standardInput = ofCommand;
    }

    /** Returns a file that the user has named. Null and {@code -} are standard input. */
    protected InputFile input(@Nullable Path file) {
        return new InputFile(file, standardInput);
    }

    protected Terminal terminal() {
        return Objects.requireNonNull(terminal);
    }

    /** Returns all arguments of the command line, from the name of the first subcommand on. */
    protected List<String> arguments() {
        return spec.root().commandLine().getParseResult().originalArgs();
    }

    /** Returns whether the user has given this option, even with its default value. */
    protected boolean isGiven(String option) {
        return spec.commandLine().getParseResult().hasMatchedOption(option);
    }

    /** Prints a line of the result, or all lines of a {@link Table}. */
    protected void print(Object line) {
        terminal().print(line);
    }

    /** Returns the failure for wrong usage of this command. Its message is followed by a hint to {@code --help}. */
    protected ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }
}
