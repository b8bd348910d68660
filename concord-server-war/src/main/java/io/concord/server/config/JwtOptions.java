package io.concord.server.config;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The optional settings of MicroProfile JWT 2.1. They apply only to tokens of the identity provider. None of them refuses the start,
 * because another application in the server may need it.
 *
 * @param ageMax {@link #AGE}; a token must then have {@code iat}
 * @param clockSkew {@link #CLOCK_SKEW}, if it is less than Concord's own tolerance
 * @param warnings a sentence for each setting that does not have its specified effect
 */
public record JwtOptions(Optional<Duration> ageMax, Optional<Duration> clockSkew, List<String> warnings) {
    public static final String AGE = "mp.jwt.verify.token.age";
    public static final String CLOCK_SKEW = "mp.jwt.verify.clock.skew";
    public static final JwtOptions NONE = new JwtOptions(Optional.empty(), Optional.empty(), List.of());

    public JwtOptions {
        warnings = List.copyOf(warnings);
    }
}
