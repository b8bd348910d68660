package io.concord.cli.init;

import io.concord.cli.console.CommandFailure;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A member with its host and ports.
 *
 * @param httpsPort with compose, the port that is published on this machine
 */
record Member(String id, Host host, int clusterPort, int httpsPort, int httpPort) {
    static final String FORM = "ID=HOST[:CLUSTER_PORT[:HTTPS_PORT[:HTTP_PORT]]]";
    static final int CLUSTER_PORT = 7800;
    static final int HTTPS_PORT = 9443;
    static final int HTTP_PORT = 9080;

    private static final int PORT_MAX = 65_535;
    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final Pattern TEXT =
            Pattern.compile("([^=]*)(?:=(\\[.*]|[^:=]+)(?::(\\d{1,9}))?(?::(\\d{1,9}))?(?::(\\d{1,9}))?)?");

    /**
     * Reads {@link #FORM}, or an id that is also the host. A missing port is the first free one from its default on.
     *
     * @param portsInUse returns the ports that other members occupy on a host
     */
    static Member parse(String text, Function<Host, List<Integer>> portsInUse) {
        var parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw CommandFailure.usage("'" + text + "' is not a member. Write " + FORM
                    + ", such as n1=host1, n1=10.0.0.1:7800 or 'n1=[fd00::1]', with blanks between the members");
        }
        var id = parts.group(1);
        if (!ID.matcher(id).matches()) {
            throw CommandFailure.usage("'" + id + "' is not the id of a member. Use up to 63 letters, digits, '.', '_'"
                    + " and '-', and begin with a letter or a digit");
        }
        var host = Host.parse(parts.group(2) == null ? id : parts.group(2));
        var used = new HashSet<>(portsInUse.apply(host));
        return new Member(
                id,
                host,
                takePort(id, parts.group(3), CLUSTER_PORT, used),
                takePort(id, parts.group(4), HTTPS_PORT, used),
                takePort(id, parts.group(5), HTTP_PORT, used));
    }

    private static int takePort(String id, @Nullable String given, int standard, Set<Integer> used) {
        int port = given == null ? standard : Integer.parseInt(given);
        while (given == null && used.contains(port)) {
            port++;
        }
        if (port < 1 || port > PORT_MAX) {
            throw CommandFailure.usage("port " + port + " of " + id + " is invalid. Use 1 to " + PORT_MAX);
        }
        if (!used.add(port)) {
            throw CommandFailure.usage(
                    "port " + port + " of " + id + " is used twice on its host. Choose another port");
        }
        return port;
    }

    /** Returns the member as {@code concord.cluster.members} lists it. */
    String peerAddress() {
        return id + "=" + host.withPort(clusterPort);
    }

    /** Returns the text that {@link #parse} reads, with all ports. */
    String text() {
        return peerAddress() + ":" + httpsPort + ":" + httpPort;
    }
}
