package io.concord.cli.console;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.ProblemReason;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The failure of a command. The message is complete and is shown without a stack trace: it names the thing, the rule, the value and
 * what to do.
 */
public final class CommandFailure extends RuntimeException {
    /** Ends the message of each 401. */
    public static final String TOKEN_HINT = ". Run 'concord token check' for details";

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    /** Code of the problem document; null if there was none. */
    private final @Nullable String code;

    private @Nullable ProblemReason reason;

    private CommandFailure(int exitCode, @Nullable String code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.exitCode = exitCode;
        this.code = code;
    }

    public CommandFailure(int exitCode, String message) {
        this(exitCode, null, message, null);
    }

    /** Creates the failure that a problem document describes, with its stable code. */
    public CommandFailure(int exitCode, String code, String message) {
        this(exitCode, code, isAboutToken(code) ? message + TOKEN_HINT : message, null);
    }

    private static boolean isAboutToken(String code) {
        return code.equals(ErrorCode.UNAUTHORIZED.code()) || code.equals(ErrorCode.TOKEN_REVOKED.code());
    }

    /** Returns the failure for wrong usage of a command. */
    public static CommandFailure usage(String message) {
        return new CommandFailure(ExitCodes.USAGE, message);
    }

    /** Returns the failure for a request that had no effect; the same command may work later. */
    public static CommandFailure unavailable(String message) {
        return new CommandFailure(ExitCodes.UNAVAILABLE, message);
    }

    /** Returns the failure for a request whose outcome is unknown. */
    public static CommandFailure indeterminate(String message) {
        return new CommandFailure(ExitCodes.INDETERMINATE, message);
    }

    /** Returns the failure for an error on this machine. */
    public static CommandFailure local(String message) {
        return new CommandFailure(ExitCodes.FAILED, message);
    }

    /** Returns the failure for an error on this machine, with its cause for debugging. */
    public static CommandFailure local(String message, Throwable cause) {
        return new CommandFailure(ExitCodes.FAILED, null, message, cause);
    }

    /**
     * Returns the failure for a file on this machine that does not exist or cannot be read.
     *
     * @param what the expected content, with which the message begins
     */
    public static CommandFailure unreadable(String what, Path file, Exception cause) {
        return local(what + " cannot be read: " + reason(file, cause), cause);
    }

    private static String reason(Path file, Exception cause) {
        if (cause instanceof NoSuchFileException) {
            return "there is no " + file;
        }
        return cause instanceof AccessDeniedException
                ? "this user has no permission to read " + file
                : file + ": " + cause.getMessage();
    }

    /** Returns whether the cluster refused with this code. */
    public boolean is(ErrorCode known) {
        return known.code().equals(code);
    }

    /** Records the reason in the cluster's last answer, and returns this failure. */
    public CommandFailure because(@Nullable ProblemReason answered) {
        reason = answered;
        return this;
    }

    /** Returns whether the cluster's last answer had this reason. */
    public boolean is(ProblemReason known) {
        return known == reason;
    }

    /** Returns one of {@link ExitCodes}. */
    public int exitCode() {
        return exitCode;
    }
}
