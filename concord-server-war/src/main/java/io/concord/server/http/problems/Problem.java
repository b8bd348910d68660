package io.concord.server.http.problems;

import static io.concord.server.json.JsonFactory.JSON;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Headers;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An error as the caller sees it: {@code application/problem+json} (RFC 9457) with the stable {@code code} and the {@code effect}
 * (refused, unavailable or indeterminate) as extension members.
 *
 * @param detail for people: what was refused, the value, the rule and what to do
 * @param members further extension members, for programs
 * @param retryAfterSeconds value of {@code Retry-After}, which is sent with 429 and 503
 */
public record Problem(ErrorCode code, String detail, JsonObject members, long retryAfterSeconds) {
    public static final String CONTENT_TYPE = "application/problem+json";

    /** Detail of the problem if the caller sent no token. */
    public static final String NO_TOKEN =
            "the request has no token; send it in the header 'Authorization: Bearer <token>'";

    private static final int RETRY_AFTER_SECONDS = 1;

    public Problem(ErrorCode code, String detail) {
        this(code, detail, JsonValue.EMPTY_JSON_OBJECT, RETRY_AFTER_SECONDS);
    }

    public Problem with(String name, JsonValue value) {
        return new Problem(
                code, detail, JSON.createObjectBuilder(members).add(name, value).build(), retryAfterSeconds);
    }

    Problem retryAfter(long seconds) {
        return new Problem(code, detail, members, seconds);
    }

    /** Returns the problem document. */
    public byte[] body() {
        return JSON.createObjectBuilder()
                .add("type", "urn:concord:problem:" + code.code())
                .add("title", code.title())
                .add("status", code.status())
                .add("code", code.code())
                .add("effect", code.effect().text())
                .add("detail", detail)
                .addAll(JSON.createObjectBuilder(members))
                .build()
                .toString()
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Writes the whole response, for callers outside JAX-RS. Returns the number of bytes in the body. */
    public int sendTo(HttpServletResponse response) throws IOException {
        headers().forEach(response::setHeader);
        return writeTo(response);
    }

    /** Returns whether the response tells the caller when to retry. */
    public boolean hasRetryAfter() {
        return code.status() == 503 || code.status() == 429;
    }

    /** Writes status, content type and body, but no other headers. Returns the number of bytes in the body. */
    public int writeTo(HttpServletResponse response) throws IOException {
        var body = body();
        response.setStatus(code.status());
        response.setContentType(CONTENT_TYPE);
        response.getOutputStream().write(body);
        return body.length;
    }

    /** Returns all headers except the content type. */
    private Map<String, String> headers() {
        var headers = new LinkedHashMap<String, String>();
        headers.put(HttpHeaders.CACHE_CONTROL, "no-store");
        if (hasRetryAfter()) {
            headers.put(HttpHeaders.RETRY_AFTER, Long.toString(retryAfterSeconds));
        }
        if (code.status() == 401) {
            headers.put(HttpHeaders.WWW_AUTHENTICATE, challenge());
        }
        return headers;
    }

    /** Returns the challenge for {@code WWW-Authenticate}. It has no error code if the caller sent no token (RFC 6750 §3). */
    private String challenge() {
        var challenge = "Bearer realm=\"concord\"";
        return detail.equals(NO_TOKEN)
                ? challenge
                : challenge + ", error=\"invalid_token\", error_description=\"" + quotable(detail) + "\"";
    }

    /** Removes the characters that RFC 6750 forbids in an error description. */
    private static String quotable(String text) {
        return text.replaceAll("[^\\x20-\\x7e]|[\"\\\\]", "");
    }

    /**
     * Returns the response. It contains {@code requestId}, if there is one, so that a write with unknown outcome can be retried
     * safely.
     */
    public Response toResponse(@Nullable String requestId) {
        var response = Response.status(code.status())
                .header(HttpHeaders.CONTENT_TYPE, CONTENT_TYPE)
                .entity(this);
        headers().forEach(response::header);
        if (requestId != null) {
            response.header(Headers.IDEMPOTENCY_KEY, requestId);
        }
        return response.build();
    }
}
