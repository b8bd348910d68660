package io.concord.server.http.audit;

import io.concord.core.protocol.Routes;
import io.concord.core.token.TokenText;
import io.concord.server.http.paths.RequestPath;
import jakarta.servlet.http.HttpServletRequest;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The address and the first line of a request. The audit log records them even if the caller is unknown.
 *
 * @param address of the other end of the connection, because any client can forge the headers of a proxy
 * @param path as received, without the context root
 */
public record RequestLine(
        String address,
        int port,
        String method,
        String path,
        @Nullable String query) {
    /** Longer than any id. */
    private static final Pattern TOKEN_AS_ID = Pattern.compile("[^/]{65,}");

    /** Hides a token that a caller has sent in place of its id. */
    public RequestLine {
        if (path.startsWith(Routes.TOKENS + "/")) {
            path = TOKEN_AS_ID.matcher(path).replaceAll(TokenText.HIDDEN);
        }
    }

    public static RequestLine of(HttpServletRequest request) {
        return of(request, RequestPath.of(request));
    }

    /** For a path of the server, which is a context root of its own. */
    public static RequestLine withContextRoot(HttpServletRequest request) {
        return of(request, request.getRequestURI());
    }

    private static RequestLine of(HttpServletRequest request, String path) {
        return new RequestLine(
                request.getRemoteAddr(), request.getRemotePort(), request.getMethod(), path, request.getQueryString());
    }
}
