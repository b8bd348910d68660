package io.concord.server.http.callers;

import io.concord.server.config.AccessSettings;
import io.concord.server.provider.ProviderKeys;
import io.concord.server.token.CallerCache;
import io.concord.server.token.TokenRefusal;
import java.time.Instant;
import java.util.Optional;

/**
 * Verifies the tokens of the identity provider without the container. An operator's own Open Liberty would write a refused token to
 * its log. In the shipped server this class verifies passwords of Basic, and finds the key for the container.
 */
final class SignedTokens {
    private final AccessSettings access;
    private final Optional<ProviderSignatures> signatures;

    SignedTokens(AccessSettings access, Optional<ProviderKeys> keys) {
        this.access = access;
        this.signatures = keys.map(ProviderSignatures::new);
    }

    /** @throws io.concord.server.service.RequestFailure if the token is not accepted */
    CallerCache.Known verify(String token, Instant now) {
        var times = checkForm(token, now);
        return new ProviderCaller(token, times).known(access, signer(token).removed());
    }

    /** Checks everything except the signature. */
    TokenForm.Times checkForm(String token, Instant now) {
        try {
            return ProviderCaller.checkForm(access, token, now);
        } catch (TokenRefusal refusal) {
            throw refusal.explained(() -> signatureFlaw(token));
        }
    }

    /** @throws TokenRefusal if no current key of the provider has signed the token */
    ProviderSignatures.Signer signer(String token) {
        return signatures
                .orElseThrow(() -> new TokenRefusal("mp.jwt.verify.publickey.location is not set"))
                .signer(token);
    }

    private Optional<String> signatureFlaw(String token) {
        try {
            signer(token);
            return Optional.empty();
        } catch (TokenRefusal refusal) {
            return Optional.of(refusal.why());
        }
    }
}
