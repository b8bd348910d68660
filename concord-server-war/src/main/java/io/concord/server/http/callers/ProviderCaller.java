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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The contents of a verified token of the identity provider.
 *
 * @param claims those that are text
 */
record ProviderCaller(Map<String, String> claims, Set<String> groups, TokenForm.Times times) {
    private static final long SECONDS_MAX = Limits.TIME_MILLIS_MAX / 1_000;

    /** Longest time that a verified token is cached. The provider may have changed its keys since. */
    private static final Duration KNOWN_FOR = Duration.ofMinutes(5);

    /** Checks everything except the signature. */
    static TokenForm.Times checkForm(AccessSettings access, String token, Instant now) {
        if (!access.provider()) {
            throw new TokenRefusal("it is not one of Concord's own, and no identity provider is"
                    + " configured (mp.jwt.verify.issuer)");
        }
        return new TokenForm(access.rules(), access.clockSkew(), now).check(token);
    }

    /** @throws RequestFailure {@link ErrorCode#UNAUTHORIZED} if a claim is past the limits of the store */
    CallerCache.Known known(AccessSettings access, Instant now) {
        var end = times.expires().plus(access.clockSkew());
        var limit = now.plus(KNOWN_FOR);
        return new CallerCache.Known(caller(), Optional.empty(), end.isBefore(limit) ? end : limit);
    }

    private Caller caller() {
        try {
            var author = new Author(claims.getOrDefault("iss", ""), claims.getOrDefault("sub", ""));
            long issuedSeconds = times.issued().map(Instant::getEpochSecond).orElse(0L);
            var token = new Token(claims.getOrDefault("jti", ""), Math.min(issuedSeconds, SECONDS_MAX) * 1_000);
            return new Caller(
                    new Identity(author, groups, claims, List.of()), Optional.of(token), Optional.of(times.expires()));
        } catch (InvalidValueException e) {
            throw new RequestFailure(ErrorCode.UNAUTHORIZED, "the token's claims are not valid: " + e.getMessage());
        }
    }
}
