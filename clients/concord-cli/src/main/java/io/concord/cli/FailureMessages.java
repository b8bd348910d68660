package io.concord.cli;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.InputFile;
import io.concord.cli.console.Terminal;
import io.concord.core.token.TokenText;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Runs a command and prints its failure as a message. Stack traces appear only with {@code CONCORD_DEBUG=1}. Both can repeat
 * arguments, so tokens in them are hidden.
 *
 * @param terminal receives the messages
 */
record FailureMessages(Terminal terminal)
        implements IExecutionStrategy, IParameterExceptionHandler, IExecutionExceptionHandler {
    /** Runs the command. It also fails if its output could not be written. */
    @Override
    public int execute(ParseResult parsed) {
        requireDirectories(parsed);
        int code;
        try {
            code = CommandThread.run(() -> new RunLast().execute(parsed));
        } catch (CommandFailure e) {
            return handleExecutionException(e, parsed.commandSpec().commandLine(), parsed);
        }
        if (code == ExitCodes.OK && terminal.isLost()) {
            terminal.warn(Terminal.LOST);
            return ExitCodes.FAILED;
        }
        return code;
    }

    /** Refuses a pipe as a directory. The JDK would wait for its writer, and {@code -} would become a directory. */
    private static void requireDirectories(ParseResult parsed) {
        for (var level = parsed; level != null; level = level.subcommand()) {
            for (var given : level.matchedArgs()) {
                Object value = given.getValue();
                if (given.paramLabel().endsWith("DIR") && value instanceof Path path && isPipe(path)) {
                    var message = given.paramLabel() + " must be a directory, but " + path + " is a pipe or device";
                    throw new ParameterException(level.commandSpec().commandLine(), message);
                }
            }
        }
    }

    private static boolean isPipe(Path path) {
        return InputFile.isDash(path) || (Files.exists(path) && !Files.isDirectory(path) && !Files.isRegularFile(path));
    }

    @Override
    public int handleParseException(ParameterException failure, String[] arguments) {
        CommandLine command = failure.getCommandLine();
        terminal.warn(TokenText.hidden(String.valueOf(failure.getMessage())));
        suggest(failure);
        if (failure instanceof UnmatchedArgumentException unmatched
                && unmatched.isUnknownOption()
                && !command.getCommandSpec().positionalParameters().isEmpty()) {
            terminal.err().println("If this is a value and not an option, write -- before it.");
        }
        terminal.err()
                .println(
                        "Try '" + command.getCommandSpec().qualifiedName() + " --help' for its options and arguments.");
        trace(failure);
        return ExitCodes.USAGE;
    }

    private void suggest(ParameterException failure) {
        var meant = failure instanceof UnmatchedArgumentException unmatched
                        && !unmatched.getUnmatched().isEmpty()
                ? OtherWords.meant(
                        failure.getCommandLine(), unmatched.getUnmatched().get(0))
                : List.<String>of();
        if (meant.isEmpty()) {
            UnmatchedArgumentException.printSuggestions(failure, terminal.err());
        } else {
            terminal.err().println("Did you mean: " + String.join(" or ", meant) + "?");
        }
    }

    @Override
    public int handleExecutionException(Exception failure, CommandLine command, ParseResult parsed) {
        terminal.warn(TokenText.hidden(
                failure instanceof CommandFailure
                        ? String.valueOf(failure.getMessage())
                        : "unexpected failure: " + failure
                                + ". Run the command again with CONCORD_DEBUG=1 and report the stack trace"));
        trace(failure);
        return failure instanceof CommandFailure explained ? explained.exitCode() : ExitCodes.FAILED;
    }

    private void trace(Exception failure) {
        if (terminal.isDebugging()) {
            var trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            terminal.err().println(TokenText.hidden(trace.toString().stripTrailing()));
        }
    }
}
