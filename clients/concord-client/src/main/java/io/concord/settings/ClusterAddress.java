package io.concord.settings;

import io.concord.core.protocol.client.EndpointAddress;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The HTTP endpoints of a cluster, from the URI of a JCache {@code CacheManager} (JSR-107 §4.1).
 *
 * <p>{@code concord://h1:9443,h2:9443/} means HTTPS, {@code concord+http://h1:9080,h2:9080/} plain HTTP. The default ports are
 * 9443 and 9080. Commas or semicolons separate the hosts. An IPv6 address must be the only host, because {@link URI} cannot hold
 * a list with one. A path, as in {@code concord://h1,h2/concord}, is the context root at all hosts. The URI must not contain
 * anything else, least of all a token: URIs end up in JMX names and logs.
 *
 * @param endpoints at least one, without duplicates, in the order given, such as {@code https://h1:9443} or
 *     {@code https://h1:9443/concord}
 */
public record ClusterAddress(List<URI> endpoints) {
    private static final System.Logger LOG = System.getLogger(ClusterAddress.class.getName());
    private static final String SECURE_SCHEME = "concord";
    private static final String PLAIN_SCHEME = "concord+http";
    private static final int SECURE_PORT = 9443;
    private static final int PLAIN_PORT = 9080;
    private static final Pattern SCHEMES = Pattern.compile("^http(s)?:");
    private static final Pattern HOST =
            Pattern.compile("(?<host>\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._-]+)(:(?<port>\\d{1,5}))?");

    public ClusterAddress {
        endpoints = List.copyOf(new LinkedHashSet<>(endpoints));
        if (endpoints.isEmpty()) {
            throw new IllegalArgumentException("a cluster address must have at least one host");
        }
    }

    /**
     * Parses the text of a setting: a URI as in {@link #parse(URI)}, or a list of {@code https://} and {@code http://} addresses,
     * as {@code concord dev env} prints them.
     *
     * @throws IllegalArgumentException if the text is invalid; the message says why, but never shows user information
     */
    public static ClusterAddress parse(String text) {
        if (text.startsWith(SECURE_SCHEME + ":") || text.startsWith(PLAIN_SCHEME + ":")) {
            return parse(uri(text));
        }
        return of(Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .flatMap(part -> endpoints(uri(SCHEMES.matcher(part).replaceFirst(ClusterAddress::ownScheme))))
                .toList());
    }

    private static String ownScheme(MatchResult scheme) {
        return scheme.group(1) == null ? PLAIN_SCHEME + ":" : SECURE_SCHEME + ":";
    }

    private static URI uri(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            // Justification: the message contains neither the text nor the cause, which may hold a password.
            throw new IllegalArgumentException("it is not a valid URI; the error is at character " + e.getIndex());
        }
    }

    /**
     * Parses a URI.
     *
     * @throws IllegalArgumentException if the URI is invalid; the message says why, but never shows user information
     */
    public static ClusterAddress parse(URI uri) {
        return of(endpoints(uri).toList());
    }

    /** Leaves out hosts that the JDK's HTTP client does not support, if there are others. */
    private static ClusterAddress of(List<URI> endpoints) {
        var usable = new ArrayList<URI>();
        IllegalArgumentException refusal = null;
        for (var endpoint : endpoints) {
            try {
                EndpointAddress.requireHost(endpoint);
                usable.add(endpoint);
            } catch (IllegalArgumentException e) {
                LOG.log(Level.WARNING, "one host of the cluster is not used: {0}", e.getMessage());
                refusal = e;
            }
        }
        if (refusal != null && usable.isEmpty()) {
            throw refusal;
        }
        return new ClusterAddress(usable);
    }

    private static Stream<URI> endpoints(URI uri) {
        var secure = SECURE_SCHEME.equals(uri.getScheme());
        if (!secure && !PLAIN_SCHEME.equals(uri.getScheme())) {
            throw new IllegalArgumentException("the scheme is '" + uri.getScheme() + "'; it must be " + SECURE_SCHEME
                    + " for HTTPS or " + PLAIN_SCHEME + " for plain HTTP");
        }
        var authority = uri.getRawAuthority();
        if (authority == null || authority.indexOf('@') >= 0) {
            throw new IllegalArgumentException("write " + uri.getScheme()
                    + "://host:port,host:port/ and set the token by property, file or variable");
        }
        requireNothingElse(uri);
        EndpointAddress.requirePath(uri);
        return Arrays.stream(authority.split("[,;]", -1))
                .map(host -> endpoint(host, secure, EndpointAddress.path(uri)));
    }

    private static void requireNothingElse(URI uri) {
        if (uri.getRawQuery() != null || uri.getRawFragment() != null) {
            throw new IllegalArgumentException(
                    "a cluster address ends after its hosts and its path; give settings as properties");
        }
    }

    private static URI endpoint(String host, boolean secure, String path) {
        var matcher = HOST.matcher(host);
        if (!matcher.matches()) {
            throw new IllegalArgumentException("'" + host + "' is not host or host:port");
        }
        var given = matcher.group("port");
        var port = given == null ? (secure ? SECURE_PORT : PLAIN_PORT) : Integer.parseInt(given);
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("the port of '" + host + "' is not between 1 and 65535");
        }
        return URI.create((secure ? "https://" : "http://") + matcher.group("host") + ":" + port + path);
    }
}
