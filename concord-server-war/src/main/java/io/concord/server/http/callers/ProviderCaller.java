package io.concord.server.http.callers;

import io.concord.core.access.Identity;
import io.concord.core.model.Author;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Limits;
import io.concord.core.model.Token;
import io.concord.core.protocol.ErrorCode;
import io.concord.server.config.AccessSettings;
import io.concord.server.config.ProviderGroups;
import io.concord.server.service.Caller;
import io.concord.server.service.RequestFailure;
import io.concord.server.token.CallerCache;
import io.concord.server.token.TokenRefusal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The contents of a verified token of the identity provider. Both verifiers get their caller here. */
record ProviderCaller(ProviderClaims claims, TokenForm.Times times) {
    private static final long SECONDS_MAX = Limits.TIME_MILLIS_MAX / 1_000;

    ProviderCaller(String token, TokenForm.Times times) {
        this(new ProviderClaims(TokenForm.claimsOf(token)), times);
    }

    /** Checks everything except the signature. */
    static TokenForm.Times checkForm(AccessSettings access, String token, Instant now) {
        if (!access.provider()) {
            throw new TokenRefusal("it is not one of Concord's own, and no identity provider is"
                    + " configured (mp.jwt.verify.issuer)");
        }
        return new TokenForm(access.rules(), access.providerClockSkew(), now).check(token);
    }

    /** @throws RequestFailure {@link ErrorCode#UNAUTHORIZED} if a claim is past the limits of the store */
    CallerCache.Known known(AccessSettings access, BooleanSupplier keyRemoved) {
        return new CallerCache.Known(
                caller(access.rules().groups()).signedByProvider(keyRemoved),
                Optional.empty(),
                times.expires().plus(access.providerClockSkew()));
    }

    private Caller caller(ProviderGroups settings) {
        var texts = claims.texts();
        var groups = settings.withRoles(claims.groups(settings.claims()));
        try {
            var author = new Author(texts.getOrDefault("iss", ""), texts.getOrDefault("sub", ""));
            long issuedSeconds = times.issued().map(Instant::getEpochSecond).orElse(0L);
            var token = new Token(texts.getOrDefault("jti", ""), Math.min(issuedSeconds, SECONDS_MAX) * 1_000);
            return new Caller(
                            new Identity(author, groups, texts, List.of(), settings.claims()),
                            Optional.of(token),
                            Optional.of(times.expires()))
                    .named(claims.name());
        } catch (InvalidValueException e) {
            throw new RequestFailure(ErrorCode.UNAUTHORIZED, "the token's claims are not valid: " + e.getMessage());
        }
    }
}
