package io.concord.server.token;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.util.Base64URL;
import io.concord.core.model.Limits;
import io.concord.core.model.Token;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenId;
import io.concord.server.service.Caller;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;

/** Verifies Concord's own tokens. Refuses every token that is not exactly as {@link TokenKeys} creates it. */
public final class OwnTokens {
    /** Length limit, far above that of the longest token that Concord creates. */
    static final int CHARACTERS_MAX = 24 * 1024;

    private final String audience;
    private final Duration clockSkew;
    private final Function<TokenId, Optional<SigningKey>> keys;

    /**
     * The caller of a verified token, and how long this result may be cached.
     *
     * @param key the result is valid only while this signing key exists
     * @param until when the result expires by this node's clock, exclusive
     */
    public record Verified(Caller caller, TokenId key, Instant until) {}

    /**
     * @param audience name of the cluster, for which all its tokens are issued
     * @param clockSkew by which the clock of the node that issued a token may differ from this node's
     * @param keys finds a signing key by its id; empty if the key does not exist
     */
    public OwnTokens(String audience, Duration clockSkew, Function<TokenId, Optional<SigningKey>> keys) {
        this.audience = audience;
        this.clockSkew = clockSkew;
        this.keys = keys;
    }

    /** Returns whether a token claims to be one of Concord's own. Only this class verifies such a token. */
    public static boolean hasForm(String token) {
        return SignedForm.hasForm(token);
    }

    /**
     * Returns the caller of a token.
     *
     * @throws io.concord.server.service.RequestFailure {@link io.concord.core.protocol.ErrorCode#UNAUTHORIZED} if the token is
     *     not valid; says why, but shows nothing from the token
     */
    public Verified verify(String token, Instant now) {
        if (token.length() > CHARACTERS_MAX) {
            throw new TokenRefusal("it is longer than any of Concord's tokens");
        }
        var form = SignedForm.of(token);
        var key = keys.apply(form.key())
                .orElseThrow(
                        () -> new TokenRefusal("this node does not know the key that signed it; get another token"));
        if (!isSigned(form, key)) {
            throw new TokenRefusal("its signature is not valid");
        }
        return verified(TokenClaims.read(form.payloadBytes()), key.id(), now);
    }

    private Verified verified(TokenClaims claims, TokenId key, Instant now) {
        if (!claims.audience().equals(audience)) {
            throw new TokenRefusal(
                    "it is for another cluster; 'aud' must be '" + audience + "' (concord.cluster.name)");
        }
        var issued = Instant.ofEpochSecond(claims.issuedSeconds());
        var expires = Instant.ofEpochSecond(claims.expiresSeconds());
        long seconds = claims.expiresSeconds() - claims.issuedSeconds();
        if (seconds < 1 || seconds > Limits.TOKEN_SECONDS_MAX) {
            throw new TokenRefusal("it is valid for longer than any of Concord's tokens");
        }
        if (issued.isAfter(now.plus(clockSkew))) {
            throw TokenRefusal.ofTime("it is not valid yet; check the clocks of the nodes", now, clockSkew);
        }
        if (!now.isBefore(expires.plus(clockSkew))) {
            throw TokenRefusal.ofTime("it has expired; get another token", now, clockSkew);
        }
        var token = new Token(claims.id().text(), issued.toEpochMilli());
        var caller = new Caller(claims.bearer().identity(), Optional.of(token), Optional.of(expires)).signedBy(key);
        return new Verified(caller, key, expires.plus(clockSkew));
    }

    private static boolean isSigned(SignedForm form, SigningKey key) {
        try {
            return new ECDSAVerifier(TokenKeys.publicKey(key))
                    .verify(
                            new JWSHeader(JWSAlgorithm.ES256),
                            form.signedPart().getBytes(StandardCharsets.US_ASCII),
                            new Base64URL(form.signature()));
        } catch (JOSEException e) {
            return false;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IllegalStateException("the public key of the signing key " + key.id() + " cannot be read", e);
        }
    }
}
