package io.concord.embedded;

import io.concord.embedded.bridge.ServerSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings that a caller has given to a store, and those that follow from its address.
 *
 * @param containerToken the token of a {@link ContainerStore}, which listens on all addresses; empty for every other store
 */
record StoreSettings(Map<String, String> given, Optional<String> containerToken) {
    static final StoreSettings NONE = new StoreSettings(Map.of());

    static final String HOST = "concord.http.host";
    static final String PORT = "concord.http.port";

    private static final String LOOPBACK = "127.0.0.1";
    private static final String SECRET = "concord.tokens.secret";
    private static final String SECRET_FILE = "concord.tokens.secret-file";

    /** Beginnings of the settings that only a node in Open Liberty has. */
    private static final List<String> UNSUPPORTED = List.of(
            "concord.https.",
            "concord.cluster.",
            "concord.data.dir",
            "concord.raft.stack",
            "concord.http.plain-allowed");

    private static final int RANDOM_BYTES = 24;

    /** @throws IllegalArgumentException if an embedded store cannot have one of the settings */
    StoreSettings {
        given = Map.copyOf(given);
        for (var key : given.keySet()) {
            if (!key.startsWith("concord.")
                    || (UNSUPPORTED.stream().anyMatch(key::startsWith) && !key.equals("concord.cluster.name"))) {
                throw new IllegalArgumentException(
                        "an embedded store has no setting " + key
                                + ": it is one node without TLS or an identity provider, and its address says where the data is");
            }
        }
    }

    StoreSettings(Map<String, String> given) {
        this(given, Optional.empty());
    }

    /** Returns where the endpoint listens. */
    InetSocketAddress listenAddress() {
        var host = given.getOrDefault(HOST, LOOPBACK);
        var port = given.getOrDefault(PORT, "0");
        if (!port.matches("\\d{1,5}") || Integer.parseInt(port) > 65_535) {
            throw new IllegalArgumentException(PORT + " is '" + port + "'; it must be a port, or 0 for a free one");
        }
        if (containerToken.isPresent()) {
            return new InetSocketAddress(Integer.parseInt(port));
        }
        try {
            var address = InetAddress.getByName(host);
            if (address.isLoopbackAddress()) {
                return new InetSocketAddress(address, Integer.parseInt(port));
            }
        } catch (UnknownHostException e) {
            // Reported below, like an address that other machines can reach.
        }
        throw new IllegalArgumentException(HOST + " is '" + host + "', but an embedded store has no TLS and listens on"
                + " loopback only; use 127.0.0.1, or run a cluster for other machines");
    }

    /** Returns the settings of the only member of a cluster, with its token. */
    ServerSettings ofServer(StoreAddress address) {
        var all = new HashMap<>(given);
        all.putIfAbsent("concord.node.id", "n1");
        // The node never opens this port.
        all.put("concord.cluster.members", all.get("concord.node.id") + "=" + LOOPBACK + ":7800");
        all.put("concord.cluster.bootstrap", "true");
        address.directory().ifPresent(directory -> all.put("concord.data.dir", directory.toString()));
        if (!all.containsKey(SECRET) && !all.containsKey(SECRET_FILE)) {
            address.directory()
                    .ifPresentOrElse(
                            directory ->
                                    all.put(SECRET_FILE, secretFile(directory).toString()),
                            () -> all.put(SECRET, random()));
        }
        return new ServerSettings(all, containerToken.orElseGet(StoreSettings::random));
    }

    /** Returns the file with the secret that protects the signing keys in the data, and creates it at the first start. */
    private static Path secretFile(Path directory) {
        var file = directory.resolve("tokens.secret");
        try {
            if (!Files.exists(file)) {
                // Only the owner can read a temporary file. On Windows it has the permissions of the directory.
                var draft = Files.writeString(Files.createTempFile(directory, "tokens", ".new"), random());
                Files.move(draft, file);
            }
            return file;
        } catch (IOException e) {
            throw new IllegalStateException("the file " + file + " cannot be created: " + e, e);
        }
    }

    private static String random() {
        var bytes = new byte[RANDOM_BYTES];
        new SecureRandom().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** Omits the values, which may be secrets. */
    @Override
    public String toString() {
        return "StoreSettings" + given.keySet();
    }
}
