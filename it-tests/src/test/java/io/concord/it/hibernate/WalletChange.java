package io.concord.it.hibernate;

import jakarta.persistence.LockModeType;
import org.hibernate.Session;
import org.hibernate.SessionFactory;

/** The ways in which a session changes a wallet. */
enum WalletChange {
    UPDATE,
    DELETE,
    COLLECTION,
    INVERSE_COLLECTION,
    NATURAL_ID,
    UPDATE_THEN_LOCK,
    HQL,
    NATIVE,
    NATIVE_COLLECTION,
    NATIVE_NAMING_ITS_TABLE;

    /** Sends the change to the database, without a commit. */
    void flush(Session session, int id) {
        var wallet = session.find(Wallet.class, id);
        var update = "update Wallet set balance = balance + 1, code = code || 'x' where id = :id";
        switch (this) {
            case UPDATE -> wallet.balance++;
            case DELETE -> session.remove(wallet);
            case COLLECTION -> wallet.owners.add("bob");
            case INVERSE_COLLECTION -> wallet.cards.add(wallet.addCard(session));
            case NATURAL_ID -> wallet.code += "x";
            case UPDATE_THEN_LOCK -> {
                UPDATE.flush(session, id);
                session.clear();
                session.find(Wallet.class, id, LockModeType.PESSIMISTIC_WRITE);
            }
            case HQL ->
                session.createMutationQuery(update).setParameter("id", id).executeUpdate();
            case NATIVE_COLLECTION ->
                session.createNativeMutationQuery("insert into Wallet_owners values (:id, 'bob')")
                        .setParameter("id", id)
                        .executeUpdate();
            case NATIVE_NAMING_ITS_TABLE ->
                session.createNativeQuery("insert into Wallet_owners values (:id, 'bob')", Object.class)
                        .addSynchronizedQuerySpace("Wallet_owners")
                        .setParameter("id", id)
                        .executeUpdate();
            case NATIVE ->
                session.createNativeMutationQuery(update).setParameter("id", id).executeUpdate();
        }
        session.flush();
    }

    void commit(SessionFactory instance, int id) {
        instance.inTransaction(session -> flush(session, id));
    }
}
