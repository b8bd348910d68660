package io.concord.core.command;

import io.concord.core.backup.BackupTotals;
import io.concord.core.operation.Outcome;
import io.concord.core.token.TokenId;

/** The outcome of {@link Administration} that was carried out. */
public sealed interface AdministrationOutcome extends Outcome {

    <R> R accept(Handler<R> handler);

    /** The tokens are revoked, and the revocation has this id. */
    record TokensRevoked(long revision, long revocationId) implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.tokensRevoked(this);
        }
    }

    /** The revocation does not exist now; {@code existed} tells whether it did before. */
    record RevocationLifted(long revision, boolean existed) implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.revocationLifted(this);
        }
    }

    /** The rule is in force. {@code rulesRevision} is the revision of the rule set and of this rule. */
    record RulePut(long revision, long rulesRevision, boolean created) implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.rulePut(this);
        }
    }

    /** The rule does not exist now. The revision of the rule set has changed only if the rule existed before. */
    record RuleDeleted(long revision, long rulesRevision, boolean existed) implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.ruleDeleted(this);
        }
    }

    /**
     * The token is registered and may be signed.
     *
     * @param key to sign it with
     */
    record TokenRecorded(long revision, TokenId id, TokenId key, long createdMillis, long expiresMillis)
            implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.tokenRecorded(this);
        }
    }

    /** This key signs tokens from now on. */
    record SigningKeyAdded(long revision, TokenId id) implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.signingKeyAdded(this);
        }
    }

    /** The key does not exist now; {@code existed} tells whether it did before. */
    record SigningKeyRemoved(long revision, boolean existed) implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.signingKeyRemoved(this);
        }
    }

    /**
     * Counts the tokens of a backup. The store had no room for the rest.
     *
     * @param valid tokens that the store accepts now
     * @param ended tokens that have expired or are revoked
     */
    record TokensRestored(long revision, int valid, int ended) implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.tokensRestored(this);
        }
    }

    /** The restore has this id and expects the part with this number next. */
    record RestoreUnderWay(long revision, long restoreId, long sequence) implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.restoreUnderWay(this);
        }
    }

    /**
     * The store now has the contents of a backup.
     *
     * @param totals of the backup
     * @param entries number of entries in the store; those that have expired since the backup are missing
     * @param rulesLeftOut number of rules in the backup that were ignored because the store has rules: none or all
     */
    record Restored(long revision, BackupTotals totals, long entries, int rulesLeftOut)
            implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.restored(this);
        }
    }

    /** The restore does not exist now; {@code existed} tells whether it did before. */
    record RestoreAborted(long revision, boolean existed) implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.restoreAborted(this);
        }
    }

    /** A history policy was put or deleted, or an entry was purged. {@code dropped} is the number of versions that went. */
    record HistoryChanged(long revision, boolean existed, long dropped) implements AdministrationOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.historyChanged(this);
        }
    }

    /** One method for each type of outcome. */
    interface Handler<R> {
        R tokensRevoked(TokensRevoked tokensRevoked);

        R revocationLifted(RevocationLifted revocationLifted);

        R rulePut(RulePut rulePut);

        R ruleDeleted(RuleDeleted ruleDeleted);

        R tokenRecorded(TokenRecorded tokenRecorded);

        R signingKeyAdded(SigningKeyAdded signingKeyAdded);

        R signingKeyRemoved(SigningKeyRemoved signingKeyRemoved);

        R tokensRestored(TokensRestored tokensRestored);

        R restoreUnderWay(RestoreUnderWay restoreUnderWay);

        R restored(Restored restored);

        R historyChanged(HistoryChanged historyChanged);

        R restoreAborted(RestoreAborted restoreAborted);
    }
}
