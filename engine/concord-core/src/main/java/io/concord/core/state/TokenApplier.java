package io.concord.core.state;

import io.concord.core.command.Administration;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.command.AdministrationRefusal;
import io.concord.core.model.Limits;
import io.concord.core.model.TokenSelector;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.token.IssuedToken;
import io.concord.core.token.SigningKey;
import java.util.Optional;

/**
 * Applies the operations on the tokens issued by Concord and on their signing keys. None of them makes a new revision, because no
 * entry changes.
 */
final class TokenApplier {
    private static final long MILLIS = 1_000;

    private final Draft draft;

    TokenApplier(Draft draft) {
        this.draft = draft;
    }

    /**
     * Records a token. The submitter then signs the token from the values in the outcome, with the key that the outcome names.
     */
    Outcome record(Administration.RecordToken record) {
        var tokens = draft.tokens();
        var key = tokens.current();
        if (key.isEmpty()) {
            return new AdministrationRefusal.SigningKeyChanged(draft.revisionBefore(), Optional.empty());
        }
        if (tokens.get(record.id()) != null) {
            return new AdministrationRefusal.TokenExists(draft.revisionBefore(), record.id());
        }
        if (tokens.isFull()) {
            return new Refusal.QuotaExceeded(draft.revisionBefore(), Refusal.Quota.TOKENS, Limits.TOKENS_MAX);
        }
        var moment = draft.moment();
        long createdMillis = moment.writtenMillis() / MILLIS * MILLIS;
        long lifetimeMillis = record.lifetimeSeconds() * MILLIS;
        var token = new IssuedToken(
                record.id(),
                record.bearer(),
                key.get().id(),
                moment.author(),
                createdMillis,
                createdMillis + lifetimeMillis,
                moment.deadlineAfter(lifetimeMillis + Revocation.GRACE_MILLIS),
                Optional.empty());
        draft.replace(tokens.put(token).needing(token.key(), token.deadlineMillis()));
        return new AdministrationOutcome.TokenRecorded(
                draft.revision(), token.id(), token.key(), token.createdMillis(), token.expiresMillis());
    }

    /** Revokes a token until it has expired. If it is already revoked by its id, returns that revocation. */
    Outcome revoke(Administration.RevokeIssuedToken revoke) {
        var token = draft.tokens().get(revoke.id());
        if (token == null) {
            return new AdministrationRefusal.TokenMissing(draft.revisionBefore(), revoke.id());
        }
        var inForce = token.revoked().filter(end -> draft.revocations().has(end.revocationId()));
        if (inForce.isPresent()) {
            return new AdministrationOutcome.TokensRevoked(
                    draft.revision(), inForce.get().revocationId());
        }
        var revocations = draft.revocations();
        if (revocations.isFull()) {
            return new Refusal.QuotaExceeded(draft.revisionBefore(), Refusal.Quota.REVOCATIONS, Limits.REVOCATIONS_MAX);
        }
        long id = revocations.lastId() + 1;
        var selector = TokenSelector.ofId(IssuedToken.ISSUER, token.id().text());
        draft.replace(revocations.put(new Revocation(id, selector, token.deadlineMillis())));
        var moment = draft.moment();
        draft.replace(
                draft.tokens().put(token.with(new IssuedToken.Revoked(id, moment.author(), moment.writtenMillis()))));
        return new AdministrationOutcome.TokensRevoked(draft.revision(), id);
    }

    /**
     * Adds a signing key if the current key is still the one to be replaced. So only one of two concurrent rotations succeeds.
     */
    Outcome add(Administration.AddSigningKey add) {
        var tokens = draft.tokens();
        var current = tokens.current().map(SigningKey::id);
        if (!current.equals(add.replacing()) || tokens.key(add.id()).isPresent()) {
            return new AdministrationRefusal.SigningKeyChanged(draft.revisionBefore(), current);
        }
        if (tokens.hasAllKeys()) {
            return new Refusal.QuotaExceeded(
                    draft.revisionBefore(), Refusal.Quota.SIGNING_KEYS, Limits.SIGNING_KEYS_MAX);
        }
        var moment = draft.moment();
        var key = new SigningKey(
                add.id(),
                add.publicKey(),
                add.sealedKey(),
                moment.author(),
                moment.writtenMillis(),
                0,
                moment.timeMillis());
        draft.replace(tokens.put(key, moment.writtenMillis()));
        return new AdministrationOutcome.SigningKeyAdded(draft.revision(), key.id());
    }

    /** Removes a retired key, which invalidates all tokens that it has signed. The current key cannot be removed. */
    Outcome remove(Administration.RemoveSigningKey remove) {
        var tokens = draft.tokens();
        var current = tokens.current().map(SigningKey::id);
        if (current.equals(Optional.of(remove.id()))) {
            return new AdministrationRefusal.SigningKeyChanged(draft.revisionBefore(), current);
        }
        var key = tokens.key(remove.id());
        key.ifPresent(known -> RemovedKeys.add(draft, known));
        return new AdministrationOutcome.SigningKeyRemoved(draft.revision(), key.isPresent());
    }
}
