package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.cli.console.NodeLimits;
import io.concord.core.model.Limits;
import io.concord.core.protocol.ErrorCode;
import io.concord.transport.Request;

/** Refuses a request that would not reach Concord. The answer of the web server would look like that of a proxy. */
final class RequestCheck {
    private static final char LATIN_1_MAX = 0xff;
    private static final char DELETE = 0x7f;

    private RequestCheck() {}

    static void require(Request request) {
        if (request.body().length > NodeLimits.BODY_BYTES_MAX) {
            throw tooLarge("the request has " + request.body().length + " bytes; the limit is "
                    + NodeLimits.BODY_BYTES_MAX + " for any request, and the settings concord.limits.* are lower");
        }
        if (request.target().length() > NodeLimits.FIELD_BYTES_MAX) {
            throw tooLarge(
                    "the keys and names of the request have " + request.target().length()
                            + " bytes in its address; the limit is " + NodeLimits.FIELD_BYTES_MAX + ", and "
                            + Limits.KEY_BYTES_MAX + " for one key");
        }
        request.headers().forEach(RequestCheck::requireHeader);
    }

    private static void requireHeader(String name, String value) {
        if (value.length() > NodeLimits.FIELD_BYTES_MAX) {
            throw tooLarge("the header " + name + " has " + value.length() + " bytes; the limit is "
                    + NodeLimits.FIELD_BYTES_MAX + " for any header");
        }
        if (value.chars().anyMatch(c -> (c < ' ' && c != '\t') || c == DELETE || c > LATIN_1_MAX)) {
            throw CommandFailure.usage(
                    "the value for " + name + " has a character that HTTP does not allow; use ASCII");
        }
    }

    private static CommandFailure tooLarge(String message) {
        return new CommandFailure(ExitCodes.REFUSED, ErrorCode.TOO_LARGE.code(), message);
    }
}
