package io.concord.cli.init;

import io.concord.cli.console.CommandFailure;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bouncycastle.util.IPAddress;

/**
 * A DNS name or an IP address that both a certificate and a URL can contain.
 *
 * @param name in lower case, and without the brackets of an IPv6 address
 */
record Host(String name) {
    private static final int LENGTH_MAX = 253;
    private static final String LABEL = "[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?";

    /** Java refuses a URL if the last of several labels begins with a digit, and reads a number as an address. */
    private static final Pattern DNS_NAME = Pattern.compile("(?:(?:" + LABEL + "\\.)+(?=[a-z])|(?!\\d+$))" + LABEL);

    static Host parse(String text) {
        var host = new Host(text.toLowerCase(Locale.ROOT).replaceFirst("^\\[(.*:.*)]$", "$1"));
        var address = host.address();
        if (address.isEmpty()
                && (text.length() > LENGTH_MAX || !DNS_NAME.matcher(host.name).matches())) {
            throw CommandFailure.usage("'" + text + "' is not a host. Write an IP address, or a DNS name of letters,"
                    + " digits and '-' with dots between its parts");
        }
        if (address.filter(ip -> ip.isAnyLocalAddress() || ip.isMulticastAddress())
                .isPresent()) {
            throw CommandFailure.usage("'" + text
                    + "' is not the address of one machine. Write the address that other machines connect to");
        }
        return host;
    }

    boolean isLoopback() {
        return address().map(InetAddress::isLoopbackAddress).orElse(name.equals("localhost"));
    }

    /** Returns a text that is equal for hosts that are known to share their ports. */
    String machine() {
        return isLoopback()
                ? "localhost"
                : address().map(InetAddress::getHostAddress).orElse(name);
    }

    String withPort(int port) {
        return (name.contains(":") ? "[" + name + "]" : name) + ":" + port;
    }

    private Optional<InetAddress> address() {
        try {
            return IPAddress.isValid(name) ? Optional.of(InetAddress.getAllByName(name)[0]) : Optional.empty();
        } catch (UnknownHostException invalid) {
            return Optional.empty();
        }
    }
}
