package io.concord.core.command;

import io.concord.core.operation.Refusal;
import io.concord.core.token.TokenId;
import java.util.Optional;

/** A refusal that only {@link Administration} has. */
public sealed interface AdministrationRefusal extends Refusal.OfAdministration {

    <R> R acceptAdministration(Handler<R> handler);

    /** Concord has issued no token with this id, or the token was removed. */
    record TokenMissing(long revision, TokenId id) implements AdministrationRefusal {
        @Override
        public <R> R acceptAdministration(Handler<R> handler) {
            return handler.tokenMissing(this);
        }
    }

    /** A token with this id exists already. */
    record TokenExists(long revision, TokenId id) implements AdministrationRefusal {
        @Override
        public <R> R acceptAdministration(Handler<R> handler) {
            return handler.tokenExists(this);
        }
    }

    /**
     * The command does not fit the current signing key: there is none, it is not the one to be replaced, or the command would
     * remove it. Also returned for a new key whose id is in use.
     *
     * @param current the current signing key; empty if there is none
     */
    record SigningKeyChanged(long revision, Optional<TokenId> current) implements AdministrationRefusal {
        @Override
        public <R> R acceptAdministration(Handler<R> handler) {
            return handler.signingKeyChanged(this);
        }
    }

    /** The restore does not exist, or was given up because its next part did not come within two minutes. */
    record RestoreMissing(long revision, long restoreId) implements AdministrationRefusal {
        @Override
        public <R> R acceptAdministration(Handler<R> handler) {
            return handler.restoreMissing(this);
        }
    }

    /** Another restore is under way. */
    record RestoreOccupied(long revision, long restoreId) implements AdministrationRefusal {
        @Override
        public <R> R acceptAdministration(Handler<R> handler) {
            return handler.restoreOccupied(this);
        }
    }

    /**
     * The store is not empty, and the restore was not allowed to replace its contents.
     *
     * @param entries number of entries in the store
     * @param namespaces number of namespaces in the store
     */
    record StoreNotEmpty(long revision, long entries, int namespaces) implements AdministrationRefusal {
        @Override
        public <R> R acceptAdministration(Handler<R> handler) {
            return handler.storeNotEmpty(this);
        }
    }

    /**
     * The records received so far are not a valid or complete backup.
     *
     * @param sequence number of the part that the restore expects next
     */
    record RestoreInvalid(long revision, long restoreId, RestoreDefect defect, long sequence)
            implements AdministrationRefusal {
        @Override
        public <R> R acceptAdministration(Handler<R> handler) {
            return handler.restoreInvalid(this);
        }
    }

    /** The reason why a restore is invalid. */
    enum RestoreDefect {
        /** The part is not the next one. */
        SEQUENCE,
        /** A record is out of order, refers to a lease that does not exist, or has a later revision than the backup. */
        RECORD,
        /** The records do not match the totals or the digest of the backup. */
        TOTALS,
        /** So much was written during the restore that its revision is no longer later than that of the store. */
        OVERTAKEN
    }

    /** One method for each type of refusal. */
    interface Handler<R> {
        R tokenMissing(TokenMissing tokenMissing);

        R tokenExists(TokenExists tokenExists);

        R signingKeyChanged(SigningKeyChanged signingKeyChanged);

        R restoreMissing(RestoreMissing restoreMissing);

        R restoreOccupied(RestoreOccupied restoreOccupied);

        R storeNotEmpty(StoreNotEmpty storeNotEmpty);

        R restoreInvalid(RestoreInvalid restoreInvalid);
    }
}
