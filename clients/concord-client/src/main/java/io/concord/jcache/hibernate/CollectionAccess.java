package io.concord.jcache.hibernate;

import java.util.Comparator;
import org.hibernate.cache.cfg.spi.CollectionDataCachingConfig;
import org.hibernate.cache.spi.access.CollectionDataAccess;
import org.hibernate.cache.spi.support.DomainDataRegionTemplate;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.jspecify.annotations.Nullable;

/** The access to the collections of one role. */
final class CollectionAccess extends RowAccess implements CollectionDataAccess {
    private final String rolePath;

    // Justification: the comparator has a raw type in Hibernate 6.
    @SuppressWarnings("unchecked")
    CollectionAccess(DomainDataRegionTemplate region, RegionCache cache, CollectionDataCachingConfig config) {
        super(region, cache, config.getAccessType(), (Comparator<Object>)
                (Comparator<?>) config.getOwnerVersionComparator());
        this.rolePath = config.getNavigableRole().getFullPath();
    }

    /**
     * An inverse collection that is loaded after a write contains it already. Adding the new element then changes nothing, so
     * Hibernate would leave the old collection in the other JVMs.
     */
    @Override
    public @Nullable Object get(SharedSessionContractImplementor session, Object key) {
        var cached = super.get(session, key);
        if (cached == null && TransactionContext.of(session).hasWritten()) {
            var role = session.getFactory().getMappingMetamodel().getCollectionDescriptor(rolePath);
            if (role.isInverse() && TransactionContext.of(session).hasWrittenAny(role.getCollectionSpaces())) {
                remove(session, key);
            }
        }
        return cached;
    }

    @Override
    public Object generateCacheKey(
            Object id, CollectionPersister role, SessionFactoryImplementor factory, String tenant) {
        return keys.createCollectionKey(id, role, factory, tenant);
    }

    @Override
    public Object getCacheKeyId(Object key) {
        return keys.getCollectionId(key);
    }
}
