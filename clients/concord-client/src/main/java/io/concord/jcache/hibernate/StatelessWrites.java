package io.concord.jcache.hibernate;

import org.hibernate.Version;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.sql.model.MutationType;

/** Invalidates what Hibernate leaves cached after the write of a stateless session: queries, natural ids, and in version 6 all rows. */
final class StatelessWrites {
    private static final boolean HIBERNATE_EVICTS_ROWS =
            !Version.getVersionString().startsWith("6.");

    private StatelessWrites() {}

    /** Clears whole regions, because the write does not name its keys. */
    static void report(RowWrite.Kind write, SharedSessionContractImplementor session) {
        session.getFactory().getCache().getTimestampsCache().invalidate(write.spaces(), session);
        if (write.persister() instanceof CollectionPersister collection) {
            if (collection.getCacheAccessStrategy() instanceof RowAccess access && !HIBERNATE_EVICTS_ROWS) {
                access.clear(session);
            }
        } else if (write.type() != MutationType.INSERT) {
            Tables.accessesOf(write.entity()).stream()
                    .filter(access -> access instanceof NaturalIdAccess || !HIBERNATE_EVICTS_ROWS)
                    .forEach(access -> access.clear(session));
        }
    }
}
