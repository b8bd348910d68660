package io.concord.server.config;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Settings for the requests that a node sends to itself before it is ready.
 *
 * @param timeMax how long they may delay readiness
 * @param address of this node's port for plain HTTP; empty if the port or the warm-up is switched off
 */
public record WarmUpSettings(Duration timeMax, Optional<InetSocketAddress> address) {
    public static final WarmUpSettings OFF = new WarmUpSettings(Duration.ZERO, Optional.empty());

    private static final Set<String> EVERY_ADDRESS = Set.of("*", "0.0.0.0", "::", "[::]");

    /** @param port negative if plain HTTP is switched off */
    static WarmUpSettings of(Duration timeMax, String host, int port) {
        if (timeMax.isZero() || port <= 0) {
            return OFF;
        }
        return new WarmUpSettings(
                timeMax,
                Optional.of(
                        EVERY_ADDRESS.contains(host)
                                ? new InetSocketAddress(InetAddress.getLoopbackAddress(), port)
                                : new InetSocketAddress(host, port)));
    }
}
