package io.concord.server.http.callers;

import io.concord.server.config.AccessSettings;
import io.concord.server.provider.ProviderKeys;
import io.concord.server.token.CallerCache;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Instant;
import java.util.Optional;

/** Verifies the tokens that Concord has not signed. */
public interface IdentityProvider {
    /** Returns the provider whose tokens the container verifies with MicroProfile JWT and these keys. */
    static IdentityProvider ofContainer(AccessSettings access, Optional<ProviderKeys> keys) {
        var tokens = new ProviderTokens(access, keys);
        return (token, request, response, now) -> tokens.verify(request, response, now);
    }

    /** Returns the provider whose tokens Concord verifies with these keys. */
    static IdentityProvider ofKey(AccessSettings access, Optional<ProviderKeys> keys) {
        var tokens = new SignedTokens(access, keys);
        return (token, request, response, now) -> tokens.verify(token, now);
    }

    /**
     * Returns the caller that the token of a request stands for.
     *
     * @throws io.concord.server.service.RequestFailure if the token is not accepted
     */
    CallerCache.Known verify(String token, HttpServletRequest request, HttpServletResponse response, Instant now);
}
