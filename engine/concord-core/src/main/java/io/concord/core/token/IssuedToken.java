package io.concord.core.token;

import io.concord.core.model.Author;
import io.concord.core.model.Limits;
import io.concord.core.model.Token;
import java.util.Optional;

/**
 * The record of a token that Concord issued, kept until the token has expired. The token itself is not stored anywhere.
 *
 * @param key the key that signed the token
 * @param by the author who requested the token
 * @param createdMillis since the epoch, whole seconds
 * @param expiresMillis since the epoch, whole seconds
 * @param deadlineMillis in the cluster's time; then this record is removed
 * @param revoked by whom and when the token was revoked by its id; empty if it was not
 */
public record IssuedToken(
        TokenId id,
        TokenBearer bearer,
        TokenId key,
        Author by,
        long createdMillis,
        long expiresMillis,
        long deadlineMillis,
        Optional<Revoked> revoked) {
    /** The issuer of the tokens that Concord issues. No identity provider may have this name. */
    public static final String ISSUER = "urn:concord:tokens";

    /**
     * The revocation of a token before it expires.
     *
     * @param revocationId of the revocation, which may have been removed since
     * @param atMillis since the epoch
     */
    public record Revoked(long revocationId, Author by, long atMillis) {
        public Revoked {
            Limits.requireTime(atMillis);
        }
    }

    public IssuedToken {
        Limits.requireTime(createdMillis);
    }

    public IssuedToken with(Revoked end) {
        return new IssuedToken(id, bearer, key, by, createdMillis, expiresMillis, deadlineMillis, Optional.of(end));
    }

    /** Returns the author of writes that use this token. */
    public Author author() {
        return new Author(ISSUER, bearer.name());
    }

    /** Returns the data of the token that revocations refer to. */
    public Token token() {
        return new Token(id.text(), createdMillis);
    }
}
