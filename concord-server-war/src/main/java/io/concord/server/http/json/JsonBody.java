package io.concord.server.http.json;

import io.concord.core.format.SavedText;
import io.concord.core.protocol.ErrorCode;
import io.concord.server.http.requests.BoundedBody;
import io.concord.server.json.JsonText;
import io.concord.server.service.RequestFailure;
import jakarta.json.JsonObject;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Optional;

/** Reads a JSON object from the body of a request, up to a limit. */
public final class JsonBody {
    private JsonBody() {}

    /** Returns the object; empty if there is no body. */
    public static Optional<JsonObject> readOptional(HttpServletRequest request, InputStream body, int bytesMax) {
        return readOptional(request, body, new BoundedBody("the body", bytesMax, "here"));
    }

    private static Optional<JsonObject> readOptional(HttpServletRequest request, InputStream body, BoundedBody limit) {
        if (request.getHeader("Content-Encoding") != null) {
            throw new RequestFailure(
                    ErrorCode.UNSUPPORTED_MEDIA_TYPE, "the body must be sent without a Content-Encoding");
        }
        var bytes = limit.read(request, body);
        if (bytes.length == 0) {
            return Optional.empty();
        }
        requireJson(request.getContentType());
        return Optional.of(parse(bytes));
    }

    private static JsonObject parse(byte[] bytes) {
        var text = text(bytes);
        var value = JsonText.parseUniquely(text).orElseThrow(() -> RequestFailure.invalid(problem(text)));
        return JsonMembers.object(value, "the body");
    }

    private static String problem(String text) {
        return JsonText.error(text)
                .map(place -> "the body is not valid JSON from line " + place.getLineNumber() + ", column "
                        + place.getColumnNumber() + " on; look for a missing or extra comma, or a missing quote")
                .orElse("the body has a name twice in an object, or passes a limit: 999 levels of brackets, or 1100"
                        + " characters and an exponent of 9 digits in a number");
    }

    public static JsonObject read(HttpServletRequest request, InputStream body, int bytesMax) {
        return read(request, body, new BoundedBody("the body", bytesMax, "here"));
    }

    /** Like the method above, for a limit that has a name. */
    public static JsonObject read(HttpServletRequest request, InputStream body, BoundedBody limit) {
        return readOptional(request, body, limit)
                .orElseThrow(() -> RequestFailure.invalid("the body is missing; it must be a JSON object"));
    }

    /** Decodes the body. It may be a file as an editor has saved it, with a byte-order mark. */
    private static String text(byte[] bytes) {
        try {
            return SavedText.decode(bytes);
        } catch (IOException e) {
            throw RequestFailure.invalid("the body is not UTF-8");
        }
    }

    private static void requireJson(String contentType) {
        if (contentType == null || !contentType.toLowerCase(Locale.ROOT).startsWith("application/json")) {
            throw new RequestFailure(
                    ErrorCode.UNSUPPORTED_MEDIA_TYPE, "the body must be JSON; send Content-Type: application/json");
        }
    }
}
