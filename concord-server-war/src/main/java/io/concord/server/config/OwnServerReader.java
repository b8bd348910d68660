package io.concord.server.config;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/** Reads and checks the settings whose meaning differs in an operator's own server. */
public final class OwnServerReader {
    private static final String KEY = "mp.jwt.verify.publickey";
    private static final String KEY_LOCATION = KEY + ".location";

    private static final List<ConfigKey> CERTIFICATES =
            List.of(ConfigKey.HTTPS_KEYSTORE, ConfigKey.HTTPS_CERTIFICATE, ConfigKey.HTTPS_CLIENT_AUTHORITIES);

    private OwnServerReader() {}

    /** Returns empty if no identity provider is configured. */
    public static Optional<ProviderKey> providerKey(Config config, HostServer server) {
        return providerKey(new ConfigValues(config, server.defaults()));
    }

    private static Optional<ProviderKey> providerKey(ConfigValues values) {
        return values.optional(KEY)
                .map(text -> new ProviderKey(text, false))
                .or(() -> values.optional(KEY_LOCATION).map(location -> new ProviderKey(location.strip(), true)));
    }

    static void check(ConfigValues values) {
        for (var key : CERTIFICATES) {
            values.optional(key)
                    .ifPresent(
                            file -> values.problem(
                                    key,
                                    file,
                                    "it has no effect in your own Open Liberty, whose server.xml names the certificates; remove it"));
        }
        // The node must start while the provider is down.
        providerKey(values).filter(key -> !key.isRemote()).ifPresent(key -> {
            try {
                key.read();
            } catch (IOException e) {
                values.problems()
                        .add((key.isLocation() ? KEY_LOCATION : KEY) + " cannot be used (" + e.getMessage()
                                + "); give a public key as PEM, JWK or JWKS, by an absolute path or a URL");
            }
        });
    }
}
