package io.concord.core.state;

import io.concord.core.backup.SavedTokens;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.command.AdministrationRefusal;
import io.concord.core.model.Limits;
import io.concord.core.model.TokenSelector;
import io.concord.core.operation.Outcome;
import io.concord.core.token.IssuedToken;
import io.concord.core.token.SigningKey;
import java.util.Optional;

/**
 * Adds the tokens of a backup to those of the store. A restored key only verifies, and never signs. Deadlines follow from the wall
 * clock, because tokens expire by it, however old the backup is.
 */
final class TokenRestore {
    private static final long LIFETIME_MILLIS_MAX = Limits.TOKEN_SECONDS_MAX * 1_000L;

    private final Draft draft;
    private final long nowMillis;

    TokenRestore(Draft draft) {
        this.draft = draft;
        this.nowMillis = draft.moment().writtenMillis();
    }

    Outcome apply(SavedTokens saved) {
        if (draft.tokens().current().isEmpty()) {
            return new AdministrationRefusal.SigningKeyChanged(draft.revisionBefore(), Optional.empty());
        }
        var unexpired = saved.tokens().stream()
                .filter(token -> token.expiresMillis() > nowMillis)
                .toList();
        unexpired.forEach(token -> restore(token, saved.keyOf(token)));
        var recorded = unexpired.stream()
                .filter(token -> draft.tokens().get(token.id()) != null)
                .toList();
        int valid = (int) recorded.stream().filter(this::isValid).count();
        int leftOut = unexpired.size() - recorded.size();
        return new AdministrationOutcome.TokensRestored(
                draft.revision(), valid, saved.tokens().size() - valid - leftOut);
    }

    private void restore(IssuedToken token, Optional<SigningKey> savedKey) {
        var tokens = draft.tokens();
        var present = tokens.key(token.key());
        if (savedKey.isEmpty()) {
            // The removal of a key is restored like any other revocation.
            present.filter(SigningKey::isRetired).ifPresent(key -> RemovedKeys.add(draft, key));
        }
        if (tokens.get(token.id()) != null || tokens.isFull()) {
            return;
        }
        if (savedKey.isPresent() && present.isEmpty() && !RemovedKeys.contains(draft, token.key())) {
            if (tokens.hasAllKeys()) {
                return;
            }
            draft.replace(tokens.putRetired(here(savedKey.get())));
        }
        var restored = here(token);
        draft.replace(draft.tokens().put(restored).needing(restored.key(), restored.deadlineMillis()));
    }

    /** The key may have signed more tokens after the backup. It stays until all of those have expired. */
    private SigningKey here(SigningKey key) {
        long retiredMillis = key.isRetired() ? key.retiredMillis() : Math.max(1, nowMillis);
        return new SigningKey(
                key.id(),
                key.publicKey(),
                key.sealedKey(),
                key.by(),
                key.createdMillis(),
                retiredMillis,
                deadline(retiredMillis + LIFETIME_MILLIS_MAX));
    }

    /** The revocation of a token has another id in this store. */
    private IssuedToken here(IssuedToken token) {
        var selector = TokenSelector.ofId(IssuedToken.ISSUER, token.id().text());
        var revoked = token.revoked()
                .flatMap(end -> draft.revocations()
                        .find(selector)
                        .map(own -> new IssuedToken.Revoked(own.id(), end.by(), end.atMillis())));
        return new IssuedToken(
                token.id(),
                token.bearer(),
                token.key(),
                token.by(),
                token.createdMillis(),
                token.expiresMillis(),
                deadline(token.expiresMillis()),
                revoked);
    }

    private long deadline(long expiresMillis) {
        return draft.moment().deadlineAfter(Math.max(0, expiresMillis - nowMillis) + Revocation.GRACE_MILLIS);
    }

    private boolean isValid(IssuedToken token) {
        return draft.tokens().key(token.key()).isPresent()
                && !draft.revocations().covers(token.author(), Optional.of(token.token()));
    }
}
