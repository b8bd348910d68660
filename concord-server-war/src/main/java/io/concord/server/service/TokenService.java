package io.concord.server.service;

import io.concord.core.backup.SavedTokens;
import io.concord.core.command.Administration;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.model.RequestId;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.state.KeyspaceView;
import io.concord.core.token.IssuedToken;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenBearer;
import io.concord.core.token.TokenId;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Manages Concord's own tokens and their signing keys on behalf of an administrator. */
public final class TokenService {
    private final StoreService store;
    private final TokenMint mint;

    /** The outcome of creating a token, and the signed token if it was recorded. */
    public record Minted(Reply reply, Optional<String> token) {
        /** Omits the token, which is a secret. */
        @Override
        public String toString() {
            return "Minted[" + reply + "]";
        }
    }

    public TokenService(StoreService store, TokenMint mint) {
        this.store = store;
        this.mint = mint;
    }

    /**
     * Creates a token, and the signing key if there is none. A retry of the request returns the token with the same id and
     * content, for as long as the store remembers the request.
     *
     * @throws RequestFailure {@link ErrorCode#CONFLICT} if this node cannot sign
     */
    public CompletionStage<Minted> create(WriteContext context, TokenBearer bearer, long lifetimeSeconds) {
        store.requireAdministrator(context.caller(), context.deadline());
        TokenBearer.requireLifetime(lifetimeSeconds);
        return withKey(context)
                .thenCompose(ready -> store.write(
                        context,
                        new Administration.RecordToken(new TokenId(context.derivedId()), bearer, lifetimeSeconds)))
                .thenCompose(reply -> signed(context, bearer, reply));
    }

    /**
     * Revokes one of Concord's own tokens by its id. Refuses to revoke the caller's own token, because the caller could not undo
     * that.
     */
    public CompletionStage<Reply> revoke(WriteContext context, TokenId id) {
        var caller = context.caller();
        store.requireAdministrator(caller, context.deadline());
        if (caller.author().issuer().equals(IssuedToken.ISSUER)
                && caller.token().filter(own -> own.id().equals(id.text())).isPresent()) {
            throw new RequestFailure(
                    ErrorCode.CONFLICT,
                    "this is your own token; use another administrator's token to revoke it, or create a revocation with"
                            + " \"includingOwn\": true");
        }
        return store.write(context, new Administration.RevokeIssuedToken(id));
    }

    /**
     * Makes the tokens of a backup valid again, except those whose keys were created with another secret.
     *
     * @throws RequestFailure {@link ErrorCode#CONFLICT} if this node's secret fits none of the keys
     */
    public CompletionStage<Reply> restore(WriteContext context, SavedTokens saved) {
        store.requireAdministrator(context.caller(), context.deadline());
        var authentic = saved.retaining(mint::isAuthentic);
        if (authentic.keys().isEmpty() && !saved.keys().isEmpty()) {
            throw new RequestFailure(
                    ErrorCode.CONFLICT,
                    "the tokens of the backup cannot be restored: their keys were not created with the secret of this node"
                            + " (concord.tokens.secret-file). Create the cluster with the old secret, or restore without tokens");
        }
        return withKey(context).thenCompose(ready -> store.write(context, new Administration.RestoreTokens(authentic)));
    }

    /** Replaces the signing key with a new one. A retry of the request does not create another key. */
    public CompletionStage<Reply> rotate(WriteContext context) {
        store.requireAdministrator(context.caller(), context.deadline());
        var key = mint.newKey();
        return store.readAsAdministrator(context.caller(), context.deadline())
                .thenCompose(view ->
                        store.write(context, adding(key, current(view).map(SigningKey::id))))
                .thenCompose(reply -> reply.outcome() instanceof Refusal.RequestIdReused
                        ? firstRotation(context).thenApply(first -> first.orElse(reply))
                        : CompletableFuture.completedFuture(reply));
    }

    /**
     * Returns the outcome of the first attempt. A retry creates another key, so the state machine takes it for another request.
     */
    private CompletionStage<Optional<Reply>> firstRotation(WriteContext context) {
        return store.readAsAdministrator(context.caller(), context.deadline())
                .thenApply(view -> view.outcomeOf(context.caller().author(), context.requestId())
                        .filter(AdministrationOutcome.SigningKeyAdded.class::isInstance)
                        .map(first -> new Reply(first, true)));
    }

    /** Ensures that this node can sign before the token is recorded: there must be no token that cannot be signed. */
    private CompletionStage<Boolean> withKey(WriteContext context) {
        return store.readAsAdministrator(context.caller(), context.deadline()).thenCompose(view -> {
            var current = current(view);
            if (current.isPresent()) {
                mint.requireUse(current.get());
                return CompletableFuture.completedFuture(true);
            }
            var first = new WriteContext(
                    context.caller(), new RequestId(UUID.randomUUID().toString()), context.deadline());
            // If another request creates the first key at the same time, that key signs.
            return store.write(first, adding(mint.newKey(), Optional.empty())).thenApply(reply -> true);
        });
    }

    private CompletionStage<Minted> signed(WriteContext context, TokenBearer bearer, Reply reply) {
        if (!(reply.outcome() instanceof AdministrationOutcome.TokenRecorded recorded)) {
            return CompletableFuture.completedFuture(new Minted(reply, Optional.empty()));
        }
        return store.readAsAdministrator(context.caller(), context.deadline()).thenApply(view -> {
            var key = view.signingKey(recorded.key())
                    .orElseThrow(
                            () -> new RequestFailure(
                                    ErrorCode.CONFLICT,
                                    "the key that was to sign the token has been removed in the meantime; create another token"));
            return new Minted(reply, Optional.of(mint.sign(key, bearer, recorded)));
        });
    }

    private static Administration.AddSigningKey adding(TokenMint.NewKey key, Optional<TokenId> replacing) {
        return new Administration.AddSigningKey(key.id(), key.publicKey(), key.sealedKey(), replacing);
    }

    private static Optional<SigningKey> current(KeyspaceView view) {
        var keys = view.signingKeys();
        return keys.isEmpty() ? Optional.empty() : Optional.of(keys.get(keys.size() - 1));
    }
}
