package io.concord.jcache.hibernate;

import java.util.Comparator;
import org.hibernate.cache.cfg.spi.CollectionDataCachingConfig;
import org.hibernate.cache.spi.access.CollectionDataAccess;
import org.hibernate.cache.spi.support.DomainDataRegionTemplate;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.persister.collection.CollectionPersister;

/** The access to the collections of one role. */
final class CollectionAccess extends RowAccess implements CollectionDataAccess {
    // Justification: the comparator has a raw type in Hibernate 6.
    @SuppressWarnings("unchecked")
    CollectionAccess(DomainDataRegionTemplate region, RegionCache cache, CollectionDataCachingConfig config) {
        super(region, cache, config.getAccessType(), (Comparator<Object>)
                (Comparator<?>) config.getOwnerVersionComparator());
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
