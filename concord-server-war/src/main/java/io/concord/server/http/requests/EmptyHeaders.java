package io.concord.server.http.requests;

import static io.concord.core.protocol.Headers.CLUSTER;
import static io.concord.core.protocol.Headers.DEADLINE;
import static io.concord.core.protocol.Headers.FENCE;
import static io.concord.core.protocol.Headers.IDEMPOTENCY_KEY;
import static io.concord.core.protocol.Headers.REASON;
import static jakarta.ws.rs.core.HttpHeaders.IF_MATCH;
import static jakarta.ws.rs.core.HttpHeaders.IF_NONE_MATCH;
import static jakarta.ws.rs.core.HttpHeaders.USER_AGENT;

import io.concord.server.http.paths.RequestPath;
import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Tells the empty headers of Jersey's Rest Client from an empty variable of a script. Jersey sends all optional headers of an
 * operation, and leaves those empty that are null. The empty header of a script is a condition that must not be ignored.
 */
public final class EmptyHeaders {
    /** @param request matches the method, a space and the path */
    private record Operations(Pattern request, List<String> headers) {
        Operations(String request, String... headers) {
            this(Pattern.compile(request), List.of(headers));
        }
    }

    /** The first match applies. Released clients send exactly these headers, so a header that is added later must stay out. */
    private static final List<Operations> OPERATIONS = List.of(
            new Operations("(GET|HEAD) .*", IF_MATCH, IF_NONE_MATCH),
            new Operations("POST /ofrep/.*", IF_NONE_MATCH),
            new Operations(
                    "\\w+ /v1(/namespaces/[^/]+)?/kv(/.*)?",
                    IF_MATCH,
                    IF_NONE_MATCH,
                    IDEMPOTENCY_KEY,
                    DEADLINE,
                    FENCE,
                    REASON),
            new Operations(
                    "POST /v1/(txn|caches/evict|namespaces/[^/]+/clear)|DELETE /v1/(tags|locks|semaphores|elections).*",
                    IDEMPOTENCY_KEY,
                    DEADLINE,
                    FENCE,
                    REASON),
            new Operations("\\w+ /v1/(locks|semaphores|elections|services)/.*", IDEMPOTENCY_KEY, DEADLINE, FENCE),
            new Operations(
                    "\\w+ /v1/(import|copy|move|undo|caches/max-age)|DELETE /v1/(namespaces|leases).*",
                    IDEMPOTENCY_KEY,
                    DEADLINE,
                    REASON),
            new Operations("PUT /v1/namespaces.*", IF_NONE_MATCH, IDEMPOTENCY_KEY, DEADLINE),
            new Operations("PUT /v1/rules/.*", IF_MATCH, IF_NONE_MATCH, IDEMPOTENCY_KEY, DEADLINE),
            new Operations("DELETE /v1/rules/.*", IF_MATCH, IDEMPOTENCY_KEY, DEADLINE),
            new Operations("POST /v1/batch", DEADLINE, FENCE, REASON, CLUSTER),
            new Operations("\\w+ /v1/cluster/(members/.*|snapshot|finish-upgrade)", DEADLINE));

    private EmptyHeaders() {}

    /** Returns the optional headers that the OpenAPI document gives an operation, if it has a guard among them. */
    public static List<String> optionalOf(String method, String path) {
        return OPERATIONS.stream()
                .filter(operations ->
                        operations.request().matcher(method + " " + path).matches())
                .map(Operations::headers)
                .findFirst()
                .orElse(List.of(IDEMPOTENCY_KEY, DEADLINE));
    }

    /** Returns whether an empty header of this name stands for a parameter that is null. */
    static boolean isUnset(HttpServletRequest request, String name) {
        var optional = optionalOf(request.getMethod(), RequestPath.of(request));
        var values = optional.stream().map(request::getHeader).toList();
        if (!optional.contains(name) || values.contains(null)) {
            return false;
        }
        // If an operation has few headers, a script can send them all. So a single empty header needs further evidence.
        return values.stream().filter(String::isEmpty).count() > 1
                || String.valueOf(request.getHeader(USER_AGENT)).startsWith("Jersey/");
    }
}
