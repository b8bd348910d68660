package io.concord.server.http.requests;

import io.concord.server.service.RequestFailure;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.List;
import java.util.Set;

/**
 * The conditions of a request (RFC 9110 §13.1). Every request names those that it takes, and the others are refused: if one were
 * ignored, the request would do what the caller wanted to prevent. {@code If-Modified-Since} and {@code If-Range} can only save
 * bytes. They are ignored, as the RFC allows, and the answer is complete.
 */
public final class Conditions {
    private static final List<String> ALL =
            List.of(HttpHeaders.IF_MATCH, HttpHeaders.IF_NONE_MATCH, HttpHeaders.IF_UNMODIFIED_SINCE);
    private static final Set<String> READS = Set.of("GET", "HEAD");

    private Conditions() {}

    /** Refuses a request with a condition that is not among those that it takes. */
    public static void refuseOthers(HttpServletRequest request, String... taken) {
        var known = List.of(taken);
        for (var condition : ALL) {
            var value = Requests.first(request, condition).orElse(null);
            if (value != null && !known.contains(condition) && !isMet(request, condition, value)) {
                throw RequestFailure.invalid("this request takes no " + condition + ": " + advice(known));
            }
        }
    }

    /** Returns whether the condition is met in any case: an answer without an {@code ETag} has none of the named ones. */
    private static boolean isMet(HttpServletRequest request, String condition, String value) {
        return condition.equals(HttpHeaders.IF_NONE_MATCH)
                && READS.contains(request.getMethod())
                && !value.strip().equals("*");
    }

    private static String advice(List<String> taken) {
        return taken.contains(HttpHeaders.IF_MATCH)
                ? "a second is too coarse to tell two writes apart. Send If-Match with the ETag"
                : "only single entries and rules have an ETag. A transaction can compare entries and read or change others";
    }
}
