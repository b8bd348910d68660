package io.concord.jcache.hibernate;

import java.util.Map;
import org.hibernate.StatelessSession;
import org.hibernate.boot.registry.StandardServiceInitiator;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.engine.jdbc.mutation.MutationExecutor;
import org.hibernate.engine.jdbc.mutation.internal.MutationExecutorServiceInitiator;
import org.hibernate.engine.jdbc.mutation.internal.StandardMutationExecutorService;
import org.hibernate.engine.jdbc.mutation.spi.BatchKeyAccess;
import org.hibernate.engine.jdbc.mutation.spi.MutationExecutorService;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.hibernate.sql.model.MutationOperationGroup;

/**
 * Sees each write of a row, and adds its {@link SideEffects}. Hibernate reports no write of an uncached entity to a cache, and too
 * little for stateless sessions. Event listeners cannot do that, because Hibernate 6 gives them no stateless session.
 */
record WriteObserver(MutationExecutorService executors) implements MutationExecutorService {
    /** Leaves a service of the application alone, because a wrapper would hide its lifecycle. */
    static StandardServiceInitiator<MutationExecutorService> initiator() {
        return new MutationExecutorServiceInitiator() {
            @Override
            public MutationExecutorService initiateService(
                    Map<String, Object> settings, ServiceRegistryImplementor registry) {
                var executors = super.initiateService(settings, registry);
                return executors.getClass() == StandardMutationExecutorService.class
                                && registry.getService(RegionFactory.class) instanceof ConcordRegionFactory
                        ? new WriteObserver(executors)
                        : executors;
            }
        };
    }

    @Override
    public MutationExecutor createExecutor(
            BatchKeyAccess batch, MutationOperationGroup write, SharedSessionContractImplementor session) {
        var executor = executors.createExecutor(batch, write, session);
        if (!TransactionContext.exists(session)) {
            return executor;
        }
        var context = TransactionContext.of(session);
        context.noteWrite();
        var kind = RowWrite.Kind.of(write);
        var effects = context.mapping().sideEffectsOf(kind);
        boolean isStateless = session instanceof StatelessSession;
        if (effects.isEmpty() && !isStateless) {
            return executor;
        }
        return Proxies.of(MutationExecutor.class, (proxy, method, arguments) -> {
            if (!method.getName().equals("execute")) {
                return Proxies.call(executor, method, arguments);
            }
            var evictions = effects.of(new RowWrite(write, executor.getJdbcValueBindings(), arguments[0], session));
            try {
                return Proxies.call(executor, method, arguments);
            } finally {
                evictions.forEach(Runnable::run);
                if (isStateless) {
                    StatelessWrites.report(kind, session);
                }
            }
        });
    }
}
