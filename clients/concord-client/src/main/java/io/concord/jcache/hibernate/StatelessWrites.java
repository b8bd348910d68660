package io.concord.jcache.hibernate;

import org.hibernate.SessionEventListener;
import org.hibernate.Version;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.sql.model.MutationOperationGroup;
import org.hibernate.sql.model.MutationType;

/** Invalidates what Hibernate leaves cached after the write of a stateless session: queries, natural ids, and in version 6 all rows. */
record StatelessWrites(SharedSessionContractImplementor session) implements SessionEventListener {
    private static final boolean HIBERNATE_EVICTS_ROWS =
            !Version.getVersionString().startsWith("6.");
    private static final int FRAMES_MAX = 30;

    /** Clears whole regions, because the write does not name its keys. */
    static void report(MutationOperationGroup write, SharedSessionContractImplementor session) {
        if (write.getMutationTarget() instanceof CollectionPersister collection) {
            changeTables(collection.getCollectionSpaces(), session);
            if (collection.hasCache() && !HIBERNATE_EVICTS_ROWS) {
                collection.getCacheAccessStrategy().removeAll(session);
            }
        } else if (write.getMutationTarget() instanceof EntityPersister entity) {
            changeTables(entity.getPropertySpaces(), session);
            if (write.getMutationType() == MutationType.INSERT) {
                return;
            }
            if (entity.canWriteToCache() && !HIBERNATE_EVICTS_ROWS) {
                entity.getCacheAccessStrategy().removeAll(session);
            }
            var naturalId = entity.getNaturalIdMapping();
            if (naturalId != null && naturalId.getCacheAccess() != null) {
                naturalId.getCacheAccess().removeAll(session);
            }
        }
    }

    /** Only the stack shows that a statement is an update in HQL or SQL. Its tables are unknown. */
    @Override
    public void jdbcExecuteStatementEnd() {
        if (StackWalker.getInstance()
                .walk(frames -> frames.limit(FRAMES_MAX).anyMatch(StatelessWrites::isBulkUpdate))) {
            TransactionContext.of(session).noteWrite();
            var mapping = session.getFactory().getMappingMetamodel();
            mapping.forEachEntityDescriptor(entity -> changeTables(entity.getPropertySpaces(), session));
            mapping.forEachCollectionDescriptor(collection -> changeTables(collection.getCollectionSpaces(), session));
        }
    }

    private static boolean isBulkUpdate(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith("org.hibernate.query.")
                && frame.getMethodName().equals("executeUpdate");
    }

    private static void changeTables(String[] tables, SharedSessionContractImplementor session) {
        session.getFactory().getCache().getTimestampsCache().invalidate(tables, session);
    }
}
