package io.concord.server.config;

import java.util.List;
import java.util.Optional;

/**
 * The settings of the web console.
 *
 * @param provider where users log in; empty if they can only enter a token
 */
public record ConsoleSettings(boolean enabled, Optional<Provider> provider) {
    /** The defaults: the console is on, and users enter a token. */
    public static final ConsoleSettings STANDARD = new ConsoleSettings(true, Optional.empty());

    /**
     * The console as a public client of an OpenID Connect provider. Nothing here is secret.
     *
     * @param origins to which the browser may send requests; the first is that of the issuer
     */
    public record Provider(
            String issuer, String clientId, String scope, Optional<String> audience, List<String> origins) {
        public Provider {
            origins = List.copyOf(origins);
        }
    }
}
