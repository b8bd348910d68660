package io.concord.server.config;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.regex.Pattern;

/**
 * Address of a cluster port.
 *
 * @param host a name or an address; IPv6 in brackets
 * @param port from 1 to 65535
 */
public record HostPort(String host, int port) {
    static final int PORT_MAX = 65_535;

    /** Zeros in an IPv6 address that {@code ::} abbreviates (RFC 5952). */
    private static final Pattern ZEROS = Pattern.compile("(?:^|:)(?:0(?::|$)){2,}");

    public static HostPort of(InetAddress address, int port) {
        // The part from % on names a network interface of this machine and means nothing to others.
        var text = address.getHostAddress().replaceFirst("%.*", "");
        return new HostPort(
                address instanceof Inet6Address ? "[" + ZEROS.matcher(text).replaceFirst("::") + "]" : text, port);
    }

    /** Returns whether the host stands for all addresses of the machine: {@code 0.0.0.0} or {@code [::]}. */
    public boolean isWildcard() {
        return bareHost().matches("[0.:]+");
    }

    /** Returns the host without the brackets of IPv6. */
    public String bareHost() {
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }

    @Override
    public String toString() {
        return host + ":" + port;
    }
}
