package io.concord.server.http.paths;

import jakarta.servlet.http.HttpServletRequest;

/** The path of a request below the context root. */
public final class RequestPath {
    private RequestPath() {}

    /** Returns the path as it was received, without decoding it. A context root that the caller has encoded stays in it. */
    public static String of(HttpServletRequest request) {
        var uri = request.getRequestURI();
        var root = request.getContextPath();
        return uri.startsWith(root) ? uri.substring(root.length()) : uri;
    }
}
