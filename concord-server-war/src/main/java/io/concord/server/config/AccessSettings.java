package io.concord.server.config;

import java.time.Duration;
import java.util.Optional;

/**
 * Which tokens are accepted, and who may see the metrics and the API description.
 *
 * @param enabled false switches access control off: every caller may do everything
 * @param provider whether tokens of an identity provider are accepted
 * @param rules for the tokens of that provider
 * @param clockSkew by which the clocks of token issuers may differ from this node's
 * @param tokensSecret encrypts the keys of Concord's own tokens; empty on a node that issues none
 * @param metrics who may see the metrics
 * @param openapi who may see the OpenAPI description
 */
public record AccessSettings(
        boolean enabled,
        boolean provider,
        ProviderRules rules,
        Duration clockSkew,
        Optional<String> tokensSecret,
        PathAccess metrics,
        PathAccess openapi) {

    /** Returns the tolerance for tokens of the identity provider, which is at most {@link #clockSkew}. */
    public Duration providerClockSkew() {
        return rules.options().clockSkew().orElse(clockSkew);
    }

    /** Returns the settings without the secret. */
    @Override
    public String toString() {
        return "AccessSettings[enabled=" + enabled + ", provider=" + provider + ", rules=" + rules + ", clockSkew="
                + clockSkew + ", metrics=" + metrics + ", openapi=" + openapi + "]";
    }
}
