package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Reason;
import io.concord.transport.Request;
import picocli.CommandLine.Option;

/** The option for the reason of a write, for {@code @Mixin}. */
public final class ReasonOption {
    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "Reason for the change, up to 1,024 bytes. 'concord history' shows it.")
    private String reason = "";

    /** Returns the write with the reason, if there is one. */
    public Request on(Request request) {
        try {
            return request.withReason(Reason.check(reason));
        } catch (InvalidValueException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()));
        }
    }
}
