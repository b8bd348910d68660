package io.concord.cli.remote;

import io.concord.cli.console.CommandFailure;
import io.concord.cli.console.ExitCodes;
import io.concord.core.protocol.ErrorCode.Effect;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.client.ErrorAnswer;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;

/** Recognizes error responses and reads them. */
final class Problems {
    private static final int REDIRECTION = 300;
    private static final int NOT_FOUND = 404;

    private Problems() {}

    /**
     * Returns whether Concord has carried out the request. Proxies and other servers also answer with a page or a text and
     * status 200, for example to log in. An entry can be a text, too, but then the answer has a revision.
     */
    static boolean isSuccess(int status, HttpHeaders headers) {
        var type = headers.firstValue("Content-Type").orElse("");
        boolean isText = type.startsWith("text/") && !type.startsWith(EventReader.CONTENT_TYPE);
        return status < REDIRECTION
                && !(isText && headers.firstValue(Headers.REVISION).isEmpty());
    }

    static ErrorAnswer read(HttpResponse<?> response, String body) {
        return ErrorAnswer.of(response.statusCode(), response.headers(), body);
    }

    /** Returns the failure of a read, or of a write that was refused. The message does not name the endpoint. */
    static CommandFailure failure(ErrorAnswer error) {
        return error.code()
                .map(code -> new CommandFailure(
                        error.status() == NOT_FOUND ? ExitCodes.NOT_FOUND : exitCode(error),
                        code,
                        error.detail() + " (" + code + ", " + error.status() + ")"))
                .orElseGet(() -> new CommandFailure(exitCode(error), error.detail()));
    }

    private static int exitCode(ErrorAnswer error) {
        return error.effect() == Effect.REFUSED ? ExitCodes.REFUSED : ExitCodes.UNAVAILABLE;
    }
}
