package io.concord.server.http.admission;

import io.concord.core.model.Escaped;
import io.concord.core.protocol.ErrorCode;
import io.concord.server.http.paths.RequestPath;
import io.concord.server.http.problems.ContainerProblems;
import io.concord.server.http.requests.PercentDecoder;
import io.concord.server.service.RequestFailure;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a request that determine its target and its end (RFC 9112), as received. All servers and proxies must read them in
 * the same way: otherwise one could take a part of this request for another request.
 *
 * @param query without {@code ?}; null if there is none
 */
public record RequestHead(
        String protocol,
        String uri,
        @Nullable String query,
        List<String> hosts,
        List<String> contentLengths,
        List<String> transferEncodings) {
    private static final String LATEST = "HTTP/1.1";
    /** An operator's own server may speak it. Its frames end the body, whatever the headers say. */
    static final String FRAMED = "HTTP/2.0";

    private static final Set<String> PROTOCOLS = Set.of("HTTP/1.0", LATEST, FRAMED);

    /** A name, an IPv4 address or an IPv6 address in brackets, and perhaps a port (RFC 9110 §7.2). */
    private static final Pattern HOST =
            Pattern.compile("(?:[A-Za-z0-9._-]{1,255}|\\[[0-9A-Fa-f:.]{2,45}])(?::\\d{0,5})?");

    /** Encoded characters that some servers and proxies decode before they interpret the path, while others do not. */
    private static final Pattern AMBIGUOUS =
            Pattern.compile("%2f|%5c|%23|(?:^|/)(?:%2e\\.?|\\.?%2e|%2e%2e)(?=[/;]|$)", Pattern.CASE_INSENSITIVE);

    /** Paths of resources that take a key, a namespace, a tag or a request id, either in the path or in the query. */
    private static final Pattern NAMES = Pattern.compile(
            "/v1/(?:(?:namespaces/[^/]+/)?(?:kv(?:/.*)?|watch)|(?:namespaces|tags|requests)(?:/[^/]+)?|namespaces/[^/]+/clear)");

    /** Paths of entries. {@code EntryPath} refuses a {@code ;} in their keys, and explains how to send it. */
    private static final Pattern ENTRIES = Pattern.compile("/v1/(?:namespaces/[^/;]+/)?kv.*");

    static RequestHead of(HttpServletRequest request) {
        return new RequestHead(
                request.getProtocol(),
                RequestPath.of(request),
                request.getQueryString(),
                headers(request, "Host"),
                headers(request, "Content-Length"),
                headers(request, "Transfer-Encoding"));
    }

    /** Fails with {@link ErrorCode#INVALID_REQUEST} if the request could be read in more than one way. */
    void check() {
        checkRecipient();
        if (!protocol.equals(FRAMED)) {
            checkEnd();
        }
        checkTarget(uri, query);
    }

    /** Like {@link #check}, for the path and the query alone. */
    public static void checkTarget(String uri, @Nullable String query) {
        checkPath(uri);
        if (query != null) {
            PercentDecoder.query(query);
        }
        if (!NAMES.matcher(uri).matches()) {
            PercentDecoder.requireEncoded(uri);
            PercentDecoder.requireEncoded(Objects.requireNonNullElse(query, ""));
        }
    }

    private void checkRecipient() {
        if (!PROTOCOLS.contains(protocol)) {
            throw RequestFailure.invalid("the protocol is '" + Escaped.text(protocol) + "'; use HTTP/1.0 or HTTP/1.1");
        }
        if (hosts.size() > 1 || (hosts.isEmpty() && protocol.equals(LATEST))) {
            throw RequestFailure.invalid("the header Host is given " + hosts.size() + " times; send it once");
        }
        if (hosts.stream().anyMatch(host -> !HOST.matcher(host).matches())) {
            throw RequestFailure.invalid("the header Host must be a name or an address, with or without a port");
        }
    }

    /** Checks the path. JAX-RS drops what follows a {@code ;}, which would turn one name into another. */
    private static void checkPath(String uri) {
        PercentDecoder.path(uri);
        if (AMBIGUOUS.matcher(uri).find()) {
            throw RequestFailure.invalid(ContainerProblems.PATH_RULE);
        }
        if (uri.indexOf(';') >= 0 && !ENTRIES.matcher(uri).matches()) {
            throw RequestFailure.invalid("a path cannot carry ';'; give such a name as a query parameter");
        }
    }

    private void checkEnd() {
        if (contentLengths.size() + transferEncodings.size() > 1) {
            throw RequestFailure.invalid(
                    "the end of the body is ambiguous; send one Content-Length or one Transfer-Encoding");
        }
        if (transferEncodings.stream().anyMatch(coding -> !coding.equalsIgnoreCase("chunked"))) {
            throw RequestFailure.invalid("the Transfer-Encoding is not supported; use chunked");
        }
    }

    private static List<String> headers(HttpServletRequest request, String name) {
        return Collections.list(request.getHeaders(name));
    }
}
