package io.concord.server.http.admission;

import io.concord.server.config.NodeConfig;
import io.concord.server.service.Caller;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * The identity whose rate limits a request counts against: issuer and subject of the token. If authentication is off, it is the
 * client's address; of an IPv6 address only the network of 64 bits, because one host can use all addresses in it.
 */
final class RateLimitedIdentity {
    private static final int NETWORK_BYTES = 8;

    private RateLimitedIdentity() {}

    /** @param address of the client */
    static Object of(NodeConfig config, Caller caller, String address) {
        return config.access().enabled() ? caller.author() : ofAddress(address);
    }

    static String ofAddress(String address) {
        if (address.indexOf(':') < 0) {
            return address;
        }
        try {
            // The text is a numeric address, so this does not ask DNS.
            var bytes = InetAddress.getByName(address).getAddress();
            return bytes.length > NETWORK_BYTES * 2 - 1
                    ? HexFormat.of().formatHex(Arrays.copyOf(bytes, NETWORK_BYTES))
                    : address;
        } catch (UnknownHostException e) {
            return address;
        }
    }
}
