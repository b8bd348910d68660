package io.concord.jcache.hibernate;

import java.util.Comparator;
import org.hibernate.cache.cfg.spi.CollectionDataCachingConfig;
import org.hibernate.cache.spi.access.CollectionDataAccess;
import org.hibernate.cache.spi.support.DomainDataRegionTemplate;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.persister.collection.CollectionPersister;
import org.hibernate.persister.entity.EntityPersister;

/** The access to the collections of one role. */
final class CollectionAccess extends RowAccess implements CollectionDataAccess {
    private final String rolePath;

    // Justification: the comparator has a raw type in Hibernate 6.
    @SuppressWarnings("unchecked")
    CollectionAccess(
            DomainDataRegionTemplate region, RegionCache cache, CollectionDataCachingConfig config, Mapping mapping) {
        super(region, cache, mapping.tenants, config.getAccessType(), (Comparator<Object>)
                (Comparator<?>) config.getOwnerVersionComparator());
        this.rolePath = config.getNavigableRole().getFullPath();
    }

    @Override
    EntityPersister entity(SessionFactoryImplementor sessions) {
        return sessions.getMappingMetamodel().getCollectionDescriptor(rolePath).getOwnerEntityPersister();
    }

    @Override
    public Object generateCacheKey(
            Object id, CollectionPersister role, SessionFactoryImplementor factory, String tenant) {
        tenants.note(tenant);
        return keys.createCollectionKey(id, role, factory, tenant);
    }

    @Override
    public Object getCacheKeyId(Object key) {
        return keys.getCollectionId(key);
    }
}
