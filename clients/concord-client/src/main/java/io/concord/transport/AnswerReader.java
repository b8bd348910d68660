package io.concord.transport;

import io.concord.core.format.FormatException;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.ErrorCode.Effect;
import io.concord.core.protocol.Headers;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.ConnectionAnswer;
import io.concord.core.protocol.client.ErrorAnswer;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/** Reads answers by HTTP and over standing connections, including those that come from a proxy or another server. */
final class AnswerReader {
    private static final int OK = 200;
    private static final int NO_CONTENT = 204;
    private static final int REDIRECTION = 300;
    private static final String JSON = "application/json";

    private AnswerReader() {}

    /**
     * Returns whether a response is a success from Concord. A proxy or another server may also answer with status 200, for example
     * with a login page. So a text counts only if it is an event stream, or has a revision as an entry does.
     */
    static boolean isSuccess(HttpResponse.ResponseInfo info) {
        var type = info.headers().firstValue("Content-Type").orElse("");
        boolean isText = type.startsWith("text/") && !type.startsWith("text/event-stream");
        return info.statusCode() < REDIRECTION
                && !(isText && info.headers().firstValue(Headers.REVISION).isEmpty());
    }

    static Answer read(HttpResponse<byte[]> response) {
        return response.statusCode() == OK ? replied(response.headers(), response.body()) : failed(response);
    }

    /** Reads the answer to a batch that came over a standing connection. */
    static Answer read(ConnectionAnswer head, byte[] body) {
        return head.status() == OK ? replied(body) : failed(head.status(), headers(head, BatchCodec.MEDIA_TYPE), body);
    }

    /** Reads the answer to a request other than a batch, which is JSON or has no body. */
    static Answer readOther(HttpResponse<byte[]> response) {
        if (response.statusCode() > NO_CONTENT) {
            return failed(response);
        }
        return response.statusCode() == NO_CONTENT
                ? new Answer.Responded(
                        response.headers().firstValue(Headers.DELETED).orElse(""))
                : readOther(response.statusCode(), response.headers(), response.body());
    }

    /** Like {@link #readOther(HttpResponse)}, for an answer that came over a standing connection. */
    static Answer readOther(ConnectionAnswer head, byte[] body) {
        return readOther(head.status(), headers(head, JSON), body);
    }

    private static Answer readOther(int status, HttpHeaders headers, byte[] body) {
        var type = headers.firstValue("Content-Type").orElse("");
        if (status < OK || status > NO_CONTENT) {
            return failed(status, headers, body);
        }
        return type.startsWith(JSON)
                ? new Answer.Responded(new String(body, StandardCharsets.UTF_8))
                : new Answer.NotServed("the answer is not JSON but '" + type + "'", true);
    }

    private static HttpHeaders headers(ConnectionAnswer head, String contentType) {
        var headers = Map.of(
                "Content-Type", List.of(contentType),
                "Retry-After", List.of(Integer.toString(head.retryAfterSeconds())));
        return HttpHeaders.of(headers, (name, value) -> true);
    }

    private static Answer failed(HttpResponse<byte[]> response) {
        boolean hadToken =
                response.request().headers().firstValue("Authorization").isPresent();
        return failed(error(response.statusCode(), response.headers(), response.body(), hadToken));
    }

    private static Answer failed(int status, HttpHeaders headers, byte[] body) {
        return failed(error(status, headers, body));
    }

    static Answer failed(ErrorAnswer error) {
        return error.effect() == Effect.REFUSED
                ? new Answer.Refused(code(error), error.detail(), error.isLocal())
                : new Answer.NotServed(
                        reason(error),
                        error.effect() == Effect.INDETERMINATE,
                        error.pause().toNanos());
    }

    /** @param hadToken whether the request was sent with a token */
    static ErrorAnswer error(int status, HttpHeaders headers, byte[] body, boolean hadToken) {
        var error = error(status, headers, body);
        return hadToken ? error : MissingToken.explained(error, headers);
    }

    private static ErrorAnswer error(int status, HttpHeaders headers, byte[] body) {
        return ErrorAnswer.of(status, headers, new String(body, StandardCharsets.UTF_8));
    }

    /** Returns the error with its code, if it has one, for messages. */
    static String reason(ErrorAnswer error) {
        return error.code().map(code -> code + ": ").orElse("") + error.detail();
    }

    /** Returns the code for exceptions. A refusal by a proxy gets the one of Concord that is closest. */
    private static String code(ErrorAnswer error) {
        return switch (error.status()) {
            case 401 -> ErrorCode.UNAUTHORIZED.code();
            case 403 -> error.code().orElse(ErrorCode.FORBIDDEN.code());
            case 413 -> error.code().orElse(ErrorCode.TOO_LARGE.code());
            default -> error.code().orElse(ErrorCode.INVALID_REQUEST.code());
        };
    }

    private static Answer replied(HttpHeaders headers, byte[] body) {
        var type = headers.firstValue("Content-Type").orElse("");
        if (!type.equals(BatchCodec.MEDIA_TYPE)) {
            return new Answer.NotServed("the answer is not a batch but '" + type + "'", true);
        }
        return replied(body);
    }

    private static Answer replied(byte[] body) {
        try {
            return new Answer.Replied(BatchCodec.decodeResponse(body));
        } catch (FormatException e) {
            return new Answer.NotServed("the answer cannot be read: " + e.getMessage(), true);
        }
    }
}
