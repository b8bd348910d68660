package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.core.protocol.UnknownRequest;
import java.util.function.Supplier;

/** Explains the answer of a server whose release does not know a route or a query parameter yet. */
public final class OldServer {
    private static final String TOO_OLD = "the server is too old for this command.";

    private OldServer() {}

    /** Returns whether {@link #refusing} has thrown this failure. */
    public static boolean hasRefused(CommandFailure failure) {
        return String.valueOf(failure.getMessage()).startsWith(TOO_OLD);
    }

    /**
     * Returns the result of a request.
     *
     * @throws CommandFailure with {@link ExitCodes#REFUSED} if the server is too old; other failures pass unchanged
     */
    public static <T> T refusing(Supplier<T> request) {
        try {
            return request.get();
        } catch (CommandFailure e) {
            if (!UnknownRequest.isDetail(String.valueOf(e.getMessage()))) {
                throw e;
            }
            throw new CommandFailure(
                    ExitCodes.REFUSED,
                    TOO_OLD + " Upgrade all members, then run 'concord upgrade finish'." + " It answered: "
                            + e.getMessage());
        }
    }
}
