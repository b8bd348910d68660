package io.concord.core.protocol.client;

import java.net.URI;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The rules for the host name and the path of an endpoint. The rule for host names is narrower than that of DNS and of container
 * tools. The path is the context root of the server, such as {@code /concord}; all routes are below it.
 */
public final class EndpointAddress {
    /** Has no comma and no semicolon, which separate the hosts of a cluster. */
    private static final Pattern SEGMENT = Pattern.compile("(?!\\.\\.?$)[A-Za-z0-9._~%-]+");

    private EndpointAddress() {}

    /**
     * Checks that Java's HTTP client supports the host name of an address.
     *
     * @throws IllegalArgumentException if it does not; the message says why
     */
    public static void requireHost(URI endpoint) {
        if (endpoint.getHost() == null) {
            throw new IllegalArgumentException("endpoint '" + endpoint + "' "
                    + (String.valueOf(endpoint.getRawAuthority()).contains("_")
                            ? "has an underscore in its host name, which Java's HTTP client does not support. Use the"
                                    + " IP address, or another name of that host"
                            : "has no valid host name; write https://host:port"));
        }
    }

    /**
     * Checks that the path of an address can be a context root.
     *
     * @throws IllegalArgumentException if it cannot; the message says why, but does not show the path, which may hold a secret
     */
    public static void requirePath(URI endpoint) {
        var path = path(endpoint);
        if (!Arrays.stream(path.split("/", -1)).skip(1).allMatch(SEGMENT.asMatchPredicate())) {
            throw new IllegalArgumentException("the path of an endpoint must be a context root such as /concord:"
                    + " names of letters, digits and '-._~' with one '/' between them");
        }
        if (path.endsWith("/v1")) {
            throw new IllegalArgumentException("the path of an endpoint must end before /v1, which the client adds");
        }
    }

    /** Returns the encoded path without a final slash. It is empty for a server without a context root. */
    public static String path(URI endpoint) {
        var path = Objects.requireNonNullElse(endpoint.getRawPath(), "");
        return path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    }

    /**
     * Returns the address of a route at an endpoint.
     *
     * @param target an encoded path that begins with a slash, and perhaps a query; empty for the endpoint without a final slash
     */
    public static URI resolve(URI endpoint, String target) {
        return URI.create(endpoint.getScheme() + "://" + endpoint.getRawAuthority() + path(endpoint) + target);
    }
}
