package io.concord.cli.dev.keys;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.concord.cli.console.CommandFailure;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.Map;
import java.util.UUID;

/**
 * Creates MicroProfile JWTs (RS256) with one signing key.
 *
 * @param clock dates the tokens
 */
public record TokenMinter(SigningKey key, Clock clock) {
    /** Creates a minter that dates tokens by the system clock. */
    public TokenMinter(SigningKey key) {
        this(key, Clock.systemUTC());
    }

    /** Returns a token that a local cluster accepts until {@code validity} has passed. */
    public String mint(String subject, TokenGroup group, Duration validity) {
        return sign(claims(subject, group, validity));
    }

    /** Returns the claims of such a token, which a test can change before {@link #sign}. */
    public TokenClaims claims(String subject, TokenGroup group, Duration validity) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return new TokenClaims(Map.of())
                .with("iss", TokenClaims.ISSUER)
                .with("aud", TokenClaims.AUDIENCE)
                .with("sub", subject)
                .with("upn", subject)
                .with("groups", group.claims())
                .with("iat", now)
                .with("exp", now.plus(validity))
                .with("jti", UUID.randomUUID().toString());
    }

    /** Signs the given claims without checking them. */
    public String sign(TokenClaims claims) {
        var header = new JWSHeader.Builder(JWSAlgorithm.RS256)
                .type(JOSEObjectType.JWT)
                .keyID(key.id())
                .build();
        var token = new SignedJWT(header, claimsSet(claims));
        try {
            token.sign(new RSASSASigner(key.privateKey()));
        } catch (JOSEException e) {
            throw CommandFailure.local("this JDK cannot sign with RS256: " + e.getMessage(), e);
        }
        return token.serialize();
    }

    // Justification: java.util.Date is what the JWT library takes for a numeric date.
    @SuppressWarnings("JavaUtilDate")
    private static JWTClaimsSet claimsSet(TokenClaims claims) {
        var set = new JWTClaimsSet.Builder();
        claims.values().forEach((name, value) -> set.claim(name, value instanceof Instant at ? Date.from(at) : value));
        return set.build();
    }
}
