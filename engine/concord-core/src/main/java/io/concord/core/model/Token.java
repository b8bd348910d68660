package io.concord.core.model;

/**
 * The properties of a token by which a revocation selects it among the tokens of one subject.
 *
 * @param id of the token, unique for its issuer ({@code jti}); empty if the token has none
 * @param issuedMillis when the token was issued ({@code iat}), since the epoch by its issuer's clock; 0 if the token does not
 *     say, so that it counts as older than all others
 */
public record Token(String id, long issuedMillis) {
    private static final TextRule ID_RULE = TextRule.unicode("token id", 0, Limits.AUTHOR_BYTES_MAX);

    public Token {
        ID_RULE.check(id);
        Limits.requireTime(issuedMillis);
    }
}
