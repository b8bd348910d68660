package io.concord.core.protocol.client;

import java.net.URI;

/** The rule for host names of endpoints, which is narrower than that of DNS and of container tools. */
public final class EndpointAddress {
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
}
