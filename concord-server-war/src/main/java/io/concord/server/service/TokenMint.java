package io.concord.server.service;

import io.concord.core.command.AdministrationOutcome;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenBearer;
import io.concord.core.token.TokenId;

/** Creates the keys that sign Concord's own tokens, and signs the tokens. */
public interface TokenMint {
    /** A new key as the state stores it: the public key, and the encrypted private key. */
    record NewKey(TokenId id, String publicKey, String sealedKey) {
        @Override
        public String toString() {
            return "NewKey[" + id + "]";
        }
    }

    /**
     * Creates a key.
     *
     * @throws RequestFailure {@link io.concord.core.protocol.ErrorCode#CONFLICT} if this node cannot encrypt the private key
     */
    NewKey newKey();

    /**
     * Checks that this node can sign with the key.
     *
     * @throws RequestFailure {@link io.concord.core.protocol.ErrorCode#CONFLICT} otherwise
     */
    void requireUse(SigningKey key);

    /**
     * Returns the signed token for a recorded one. Only the client that asked for the token may see it.
     *
     * @throws RequestFailure {@link io.concord.core.protocol.ErrorCode#CONFLICT} if this node cannot sign with the key
     */
    String sign(SigningKey key, TokenBearer bearer, AdministrationOutcome.TokenRecorded recorded);

    /**
     * Returns whether a node with this node's secret has created a key, including its public half.
     *
     * @throws RequestFailure {@link io.concord.core.protocol.ErrorCode#CONFLICT} if this node has no secret
     */
    boolean isAuthentic(SigningKey key);
}
