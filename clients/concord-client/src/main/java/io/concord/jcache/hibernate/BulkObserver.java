package io.concord.jcache.hibernate;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hibernate.boot.registry.StandardServiceInitiator;
import org.hibernate.engine.jdbc.internal.JdbcServicesImpl;
import org.hibernate.engine.jdbc.internal.JdbcServicesInitiator;
import org.hibernate.engine.jdbc.spi.JdbcServices;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.hibernate.sql.exec.spi.JdbcMutationExecutor;
import org.jspecify.annotations.Nullable;

/** Clears the collections whose own tables an update in HQL or SQL may change. Hibernate looks only at the tables of entities. */
// Justification: Hibernate's services are Serializable in name only.
@SuppressWarnings("serial")
final class BulkObserver extends JdbcServicesImpl {
    static StandardServiceInitiator<JdbcServices> initiator() {
        return new JdbcServicesInitiator() {
            @Override
            public JdbcServices initiateService(Map<String, Object> settings, ServiceRegistryImplementor registry) {
                return new BulkObserver();
            }
        };
    }

    @Override
    public JdbcMutationExecutor getJdbcMutationExecutor() {
        var executor = super.getJdbcMutationExecutor();
        return (update, bindings, statements, check, context) -> {
            int rows = executor.execute(update, bindings, statements, check, context);
            if (context.getSession().getCacheTransactionSynchronization() instanceof TransactionContext) {
                changed(update.getAffectedTableNames(), context.getSession());
            }
            return rows;
        };
    }

    /** @param tables none if they are unknown */
    private static void changed(@Nullable Set<String> tables, SharedSessionContractImplementor session) {
        TransactionContext.of(session).noteWrite();
        session.getFactory().getMappingMetamodel().forEachCollectionDescriptor(collection -> {
            var own = collection.getCollectionSpaces();
            if (!collection.isOneToMany()
                    && (tables == null || tables.isEmpty() || !Collections.disjoint(tables, List.of(own)))) {
                session.getFactory().getCache().getTimestampsCache().invalidate(own, session);
                if (collection.hasCache()) {
                    collection.getCacheAccessStrategy().removeAll(session);
                }
            }
        });
    }
}
