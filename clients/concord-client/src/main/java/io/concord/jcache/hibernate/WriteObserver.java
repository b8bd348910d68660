package io.concord.jcache.hibernate;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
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
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.hibernate.sql.model.MutationOperationGroup;

/**
 * Sees the writes that Hibernate does not report to a cache: those of uncached entities, of rows with a generated id, and of stateless
 * sessions. Event listeners cannot do that, because Hibernate 6 gives them no stateless session.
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
        if (!(session.getCacheTransactionSynchronization() instanceof TransactionContext)) {
            return executor;
        }
        TransactionContext.of(session).noteWrite(tables(write));
        return session instanceof StatelessSession
                ? followedBy(executor, () -> StatelessWrites.report(write, session))
                : executor;
    }

    private static String[] tables(MutationOperationGroup write) {
        if (write.getMutationTarget() instanceof EntityPersister entity) {
            return entity.getPropertySpaces();
        }
        return write.getMutationTarget() instanceof CollectionPersister collection
                ? collection.getCollectionSpaces()
                : new String[0];
    }

    /** Uses a proxy, because the methods differ between Hibernate's versions. */
    private static MutationExecutor followedBy(MutationExecutor executor, Runnable afterExecution) {
        return (MutationExecutor) Proxy.newProxyInstance(
                MutationExecutor.class.getClassLoader(),
                new Class<?>[] {MutationExecutor.class},
                (proxy, method, arguments) -> {
                    try {
                        return method.invoke(executor, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    } finally {
                        if (method.getName().equals("execute")) {
                            afterExecution.run();
                        }
                    }
                });
    }
}
