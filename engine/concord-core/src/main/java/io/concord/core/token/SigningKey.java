package io.concord.core.token;

import io.concord.core.model.Author;
import io.concord.core.model.Limits;
import io.concord.core.model.TextRule;

/**
 * A key that signs the tokens that Concord issues, or that has signed some which may still be valid.
 *
 * @param publicKey the key that verifies, as text; the store does not interpret it
 * @param sealedKey the private key, encrypted with a secret that only the nodes know
 * @param by the author who requested the key
 * @param createdMillis since the epoch
 * @param retiredMillis when another key replaced it, since the epoch; 0 for the current signing key
 * @param neededUntilMillis in the cluster's time; by then, the last token that it signed has expired
 */
public record SigningKey(
        TokenId id,
        String publicKey,
        String sealedKey,
        Author by,
        long createdMillis,
        long retiredMillis,
        long neededUntilMillis) {
    private static final TextRule PUBLIC_RULE = TextRule.ascii("public key", 0x21, 1024);
    private static final TextRule SEALED_RULE = TextRule.ascii("sealed key", 0x21, 4096);

    public SigningKey {
        PUBLIC_RULE.check(publicKey);
        SEALED_RULE.check(sealedKey);
        Limits.requireTime(createdMillis);
        Limits.requireTime(retiredMillis);
    }

    public boolean isRetired() {
        return retiredMillis != 0;
    }

    public SigningKey retiredAt(long atMillis) {
        return new SigningKey(id, publicKey, sealedKey, by, createdMillis, atMillis, neededUntilMillis);
    }

    public SigningKey neededUntil(long timeMillis) {
        return new SigningKey(
                id, publicKey, sealedKey, by, createdMillis, retiredMillis, Math.max(neededUntilMillis, timeMillis));
    }

    /** Omits the private key, although it is encrypted: it must not appear in logs. */
    @Override
    public String toString() {
        return "SigningKey[" + id + "]";
    }
}
