package io.concord.server.http.callers;

import io.concord.core.access.Identity;
import io.concord.core.model.Author;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Limits;
import io.concord.core.model.Token;
import io.concord.core.protocol.ErrorCode;
import io.concord.server.config.AccessSettings;
import io.concord.server.service.Caller;
import io.concord.server.service.RequestFailure;
import io.concord.server.token.CallerCache;
import io.concord.server.token.TokenRefusal;
import jakarta.json.JsonString;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eclipse.microprofile.jwt.Claims;
import org.eclipse.microprofile.jwt.JsonWebToken;
import org.jspecify.annotations.Nullable;

/**
 * Identifies callers by tokens of the identity provider. Only this class reads the claims of such tokens, which the container
 * verifies on request (MicroProfile JWT).
 *
 * <p>The container does not verify every request ({@code useAuthenticationDataForUnprotectedResource}), because that took 37 %
 * of a small request's time.
 */
final class ProviderTokens {
    private static final System.Logger LOG = System.getLogger(ProviderTokens.class.getName());
    private static final long SECONDS_MAX = Limits.TIME_MILLIS_MAX / 1_000;

    /** Longest time that a verified token is cached. The provider may have changed its keys since. */
    private static final Duration KNOWN_FOR = Duration.ofMinutes(5);

    private ProviderTokens() {}

    /**
     * Returns the caller that the identity provider's token of a request stands for.
     *
     * @throws RequestFailure {@link ErrorCode#UNAUTHORIZED} if the token is not accepted
     */
    static CallerCache.Known verify(
            AccessSettings access, HttpServletRequest request, HttpServletResponse response, Instant now) {
        if (!access.provider()) {
            throw new TokenRefusal("it is not one of Concord's own, and no identity provider is"
                    + " configured (mp.jwt.verify.issuer)");
        }
        // Runs before the container, which parses leniently and fails on some of the tokens that this check refuses.
        var times = new TokenForm(access.rules(), access.clockSkew(), now).check(BearerToken.of(request));
        if (!isAuthenticated(request, response) || !(request.getUserPrincipal() instanceof JsonWebToken token)) {
            throw new TokenRefusal("its signature, issuer, audience or time is not valid");
        }
        var caller = caller(token, times);
        var end =
                caller.expiresAt().map(exact -> exact.plus(access.clockSkew())).orElse(now);
        var limit = now.plus(KNOWN_FOR);
        return new CallerCache.Known(caller, Optional.empty(), end.isBefore(limit) ? end : limit);
    }

    private static boolean isAuthenticated(HttpServletRequest request, HttpServletResponse response) {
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

    private static Caller caller(JsonWebToken token, TokenForm.Times times) {
        try {
            var author = new Author(orEmpty(token.getIssuer()), orEmpty(token.getSubject()));
            return new Caller(identity(author, token), Optional.of(token(token, times)), Optional.of(times.expires()));
        } catch (InvalidValueException e) {
            throw new RequestFailure(ErrorCode.UNAUTHORIZED, "the token's claims are not valid: " + e.getMessage());
        }
    }

    /** Returns the identity with all claims that are text, except the token itself, which MicroProfile JWT lists among them. */
    private static Identity identity(Author author, JsonWebToken token) {
        var claims = new TreeMap<String, String>();
        for (var name : token.getClaimNames()) {
            Object value = name.equals(Claims.raw_token.name()) ? null : token.getClaim(name);
            if (value instanceof String text) {
                claims.put(name, text);
            } else if (value instanceof JsonString text) {
                claims.put(name, text.getString());
            }
        }
        var groups = Optional.ofNullable(token.getGroups()).orElse(Set.of());
        return new Identity(author, groups, claims, List.of());
    }

    private static Token token(JsonWebToken token, TokenForm.Times times) {
        long issuedSeconds = times.issued().map(Instant::getEpochSecond).orElse(0L);
        return new Token(orEmpty(token.getTokenID()), Math.min(issuedSeconds, SECONDS_MAX) * 1_000);
    }

    private static String orEmpty(@Nullable String claim) {
        return claim == null ? "" : claim;
    }
}
