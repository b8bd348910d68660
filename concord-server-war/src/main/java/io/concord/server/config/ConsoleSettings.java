package io.concord.server.config;

import java.util.List;
import java.util.Optional;

/**
 * The settings of the web console.
 *
 * @param provider where users log in; empty if they can only enter a token
 */
public record ConsoleSettings(boolean enabled, Optional<Provider> provider) {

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
