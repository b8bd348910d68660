package io.concord.core.model;

/**
 * Selects tokens of one issuer: either the token with an id, or all tokens that were issued before a time, of one subject or of
 * all.
 *
 * @param tokenId the id of the token; empty to select by subject and time
 * @param subject empty for all subjects
 * @param issuedBeforeMillis since the epoch, exclusive; 0 in a command for the time at which the command was requested. With a
 *     token id it must be 0, because the id selects its token whenever that was issued
 */
public record TokenSelector(String issuer, String tokenId, String subject, long issuedBeforeMillis) {
    private static final TextRule ISSUER_RULE = TextRule.unicode("issuer", 0, Limits.AUTHOR_BYTES_MAX);
    private static final TextRule ID_RULE = TextRule.unicode("token id", 0, Limits.AUTHOR_BYTES_MAX);
    private static final TextRule SUBJECT_RULE = TextRule.unicode("subject", 0, Limits.AUTHOR_BYTES_MAX);

    public TokenSelector {
        ISSUER_RULE.check(issuer);
        ID_RULE.check(tokenId);
        SUBJECT_RULE.check(subject);
        Limits.requireTime(issuedBeforeMillis);
        if (!tokenId.isEmpty() && (!subject.isEmpty() || issuedBeforeMillis != 0)) {
            throw new InvalidValueException("a token selector with a token id must not have a subject or a time");
        }
    }

    public static TokenSelector ofId(String issuer, String tokenId) {
        return new TokenSelector(issuer, tokenId, "", 0);
    }

    public boolean selectsById() {
        return !tokenId.isEmpty();
    }

    /** Returns this selector with {@code nowMillis} as its time, if it needs a time and has none. */
    public TokenSelector at(long nowMillis) {
        return selectsById() || issuedBeforeMillis != 0 ? this : new TokenSelector(issuer, "", subject, nowMillis);
    }

    public boolean selects(Author author, Token token) {
        if (!author.issuer().equals(issuer)) {
            return false;
        }
        if (selectsById()) {
            return token.id().equals(tokenId);
        }
        return (subject.isEmpty() || author.subject().equals(subject)) && token.issuedMillis() < issuedBeforeMillis;
    }
}
