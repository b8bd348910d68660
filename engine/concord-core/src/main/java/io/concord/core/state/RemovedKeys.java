package io.concord.core.state;

import io.concord.core.model.TokenSelector;
import io.concord.core.token.SigningKey;
import io.concord.core.token.TokenId;

/**
 * Remembers which signing keys an administrator has removed, so that no restore brings them back. Usually the records of a key's
 * tokens show it: they stay, and name a key that is missing. A restored key can have tokens without a record, so its removal leaves
 * a revocation.
 */
final class RemovedKeys {
    /** The issuer in such a revocation, whose token id is the id of the key. */
    private static final String ISSUER = "urn:concord:signing-keys";

    private RemovedKeys() {}

    static boolean contains(Draft draft, TokenId key) {
        return draft.revocations().find(selector(key)).isPresent()
                || (draft.tokens().key(key).isEmpty() && draft.tokens().lastDeadlineOf(key) > 0);
    }

    /** Removes a retired key. A full list of revocations does not prevent that, because the key may have leaked. */
    static void add(Draft draft, SigningKey key) {
        var revocations = draft.revocations();
        long shownUntilMillis =
                Math.max(draft.moment().timeMillis(), draft.tokens().lastDeadlineOf(key.id()));
        // Only a restored key outlives its records, so members below format level 7 never differ here.
        if (key.neededUntilMillis() > shownUntilMillis && !revocations.isFull()) {
            draft.replace(revocations.put(
                    new Revocation(revocations.lastId() + 1, selector(key.id()), key.neededUntilMillis())));
        }
        draft.replace(draft.tokens().remove(key));
    }

    private static TokenSelector selector(TokenId key) {
        return TokenSelector.ofId(ISSUER, key.text());
    }
}
