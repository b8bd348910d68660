package io.concord.server.http.callers;

import io.concord.server.config.AccessSettings;
import io.concord.server.provider.ProviderKeys;
import io.concord.server.service.RequestFailure;
import io.concord.server.token.CallerCache;
import io.concord.server.token.TokenRefusal;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.security.PublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import org.eclipse.microprofile.jwt.JsonWebToken;

/**
 * Identifies callers by tokens of the identity provider. The container of the shipped server
 * verifies them on request (MicroProfile JWT).
 *
 * <p>The container does not verify every request ({@code useAuthenticationDataForUnprotectedResource}), because that took 37 %
 * of a small request's time.
 */
final class ProviderTokens {
    private static final System.Logger LOG = System.getLogger(ProviderTokens.class.getName());
    private static final String KEY = "mp.jwt.verify.publickey";

    private final AccessSettings access;
    private final SignedTokens signed;

    ProviderTokens(AccessSettings access, Optional<ProviderKeys> keys) {
        this.access = access;
        this.signed = new SignedTokens(access, keys);
        if (keys.isPresent()) {
            // The container examines tokens for /metrics before Concord does. Without this property it would fetch keys
            // for them.
            System.setProperty(KEY, "{\"keys\":[]}");
        }
    }

    /**
     * Returns the caller that the identity provider's token of a request stands for.
     *
     * @throws RequestFailure if the token is not accepted
     */
    CallerCache.Known verify(HttpServletRequest request, HttpServletResponse response, Instant now) {
        var raw = BearerToken.of(request);
        if (BearerToken.isPassword(request)) {
            // The container reads only bearer tokens.
            return signed.verify(raw, now);
        }
        // Runs before the container, which parses leniently and fails on some of the tokens that this check refuses.
        var times = signed.checkForm(raw, now);
        var signer = signed.signer(raw);
        // The container can be set to take its token from a cookie. Only the token that it has verified may be read.
        if (!isAuthenticated(request, response, signer.key())
                || !(request.getUserPrincipal() instanceof JsonWebToken token)
                || !raw.equals(token.getRawToken())) {
            throw new TokenRefusal("Open Liberty refuses it, although issuer, audience and signature are right");
        }
        return new ProviderCaller(raw, times).known(access, signer.removed());
    }

    /**
     * Lets the container verify the token with this key. It reads MicroProfile Config for each token and prefers a key to a location,
     * so it never contacts the provider. Only the first request with a rightly signed token takes the lock.
     */
    private static synchronized boolean isAuthenticated(
            HttpServletRequest request, HttpServletResponse response, PublicKey key) {
        // Justification: global state, because /metrics is another application, which would not see a ConfigSource of
        // this one.
        System.setProperty(
                KEY,
                "-----BEGIN PUBLIC KEY-----\n" + Base64.getEncoder().encodeToString(key.getEncoded())
                        + "\n-----END PUBLIC KEY-----");
        try {
            return request.authenticate(new Discarded(response));
        } catch (IOException | ServletException | RuntimeException e) {
            // Justification: the container's exceptions are about the token, and their messages may contain it.
            LOG.log(
                    Level.WARNING,
                    "the container could not verify a token: " + e.getClass().getName());
            return false;
        }
    }
}
