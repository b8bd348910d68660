package io.concord.server.config;

import java.time.Duration;
import java.util.Set;

/**
 * Rules for the tokens of the identity provider, in addition to a valid signature.
 *
 * @param issuer required {@code iss}
 * @param audiences the {@code aud} of a token must contain at least one of them
 * @param algorithm required signature algorithm
 * @param lifetimeMax tokens that are valid for longer are refused
 * @param ageMax time after {@code iat} when a token ends even before its {@code exp}; zero for no limit
 * @param groups how a token gets its groups and roles
 * @param keysRefresh time between two reads of the provider's keys
 * @param options the optional settings of MicroProfile JWT; {@code ageMax} includes their limit
 */
public record ProviderRules(
        String issuer,
        Set<String> audiences,
        String algorithm,
        Duration lifetimeMax,
        Duration ageMax,
        ProviderGroups groups,
        Duration keysRefresh,
        JwtOptions options) {
    /** Default of {@code mp.jwt.verify.publickey.algorithm}. */
    static final String ALGORITHM = "RS256";

    public ProviderRules {
        audiences = Set.copyOf(audiences);
    }

    /** Creates rules with the groups of MicroProfile JWT. */
    public ProviderRules(
            String issuer, Set<String> audiences, String algorithm, Duration lifetimeMax, Duration ageMax) {
        this(
                issuer,
                audiences,
                algorithm,
                lifetimeMax,
                ageMax,
                ProviderGroups.STANDARD,
                Duration.ofMinutes(1),
                JwtOptions.NONE);
    }
}
