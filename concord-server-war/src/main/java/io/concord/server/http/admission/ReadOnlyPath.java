package io.concord.server.http.admission;

import io.concord.core.protocol.ErrorCode;
import io.concord.server.http.requests.Conditions;
import io.concord.server.service.RequestFailure;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.List;

/** The rules for requests to {@code /health}, {@code /metrics} and {@code /openapi}. */
public final class ReadOnlyPath {
    private static final List<String> METHODS = List.of("GET", "HEAD", "OPTIONS");

    /** The value of the header {@code Allow}. */
    public static final String ALLOW = String.join(", ", METHODS);

    private ReadOnlyPath() {}

    /** Throws a {@link RequestFailure} unless the request only reads, without a condition, and its {@link RequestHead} is unambiguous. */
    public static void check(HttpServletRequest request, HttpServletResponse response) {
        RequestHead.of(request).check();
        if (!METHODS.contains(request.getMethod())) {
            response.setHeader("Allow", ALLOW);
            throw new RequestFailure(
                    ErrorCode.METHOD_NOT_ALLOWED, "this path is read-only; the Allow header names its methods");
        }
        Conditions.refuseOthers(request);
    }
}
