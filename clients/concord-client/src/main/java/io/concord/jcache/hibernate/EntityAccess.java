package io.concord.jcache.hibernate;

import org.hibernate.cache.cfg.spi.EntityDataCachingConfig;
import org.hibernate.cache.spi.access.AccessType;
import org.hibernate.cache.spi.access.EntityDataAccess;
import org.hibernate.cache.spi.access.SoftLock;
import org.hibernate.cache.spi.support.DomainDataRegionTemplate;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/** The access to one hierarchy of entities. */
final class EntityAccess extends RowAccess implements EntityDataAccess {
    private final String rootName;
    private final boolean differsFromWrites;

    // Justification: the comparator has a raw type in Hibernate 6.
    @SuppressWarnings("unchecked")
    EntityAccess(DomainDataRegionTemplate region, RegionCache cache, EntityDataCachingConfig config, Mapping mapping) {
        super(
                region,
                cache,
                mapping.tenants,
                config.getAccessType(),
                config.getVersionComparatorAccess() == null
                        ? null
                        : config.getVersionComparatorAccess().get());
        this.rootName = config.getNavigableRole().getFullPath();
        this.differsFromWrites = mapping.sql.differsFromWrites(rootName);
    }

    @Override
    EntityPersister entity(SessionFactoryImplementor sessions) {
        return sessions.getMappingMetamodel().getEntityDescriptor(rootName);
    }

    @Override
    @Nullable Object storable(Object written) {
        return differsFromWrites ? null : super.storable(written);
    }

    @Override
    public Object generateCacheKey(Object id, EntityPersister root, SessionFactoryImplementor factory, String tenant) {
        tenants.note(tenant);
        return keys.createEntityKey(id, root, factory, tenant);
    }

    @Override
    public Object getCacheKeyId(Object key) {
        return keys.getEntityId(key);
    }

    /** After a bulk change, Hibernate clears only the collections of entities. */
    @Override
    public void removeAll(SharedSessionContractImplementor session) {
        super.removeAll(session);
        session.getFactory().getMappingMetamodel().forEachCollectionDescriptor(collection -> {
            if (collection.hasCache()
                    && !collection.isOneToMany()
                    && !collection.isManyToMany()
                    && equals(collection.getOwnerEntityPersister().getCacheAccessStrategy())) {
                collection.getCacheAccessStrategy().removeAll(session);
            }
        });
    }

    @Override
    public boolean insert(SharedSessionContractImplementor session, Object key, Object value, Object version) {
        return TransactionContext.of(session).change(cache, key, change -> {
                    change.isNewRow = true;
                    change.uncommitted = storable(value);
                })
                && getAccessType() == AccessType.TRANSACTIONAL;
    }

    @Override
    public boolean afterInsert(SharedSessionContractImplementor session, Object key, Object value, Object version) {
        return committed(session, key, value, version);
    }

    @Override
    public boolean update(
            SharedSessionContractImplementor session,
            Object key,
            Object value,
            Object version,
            Object previousVersion) {
        if (getAccessType() == AccessType.READ_ONLY) {
            throw new UnsupportedOperationException("an entity that is cached as READ_ONLY cannot be updated");
        }
        return written(session, key, value);
    }

    @Override
    public boolean afterUpdate(
            SharedSessionContractImplementor session,
            Object key,
            Object value,
            Object version,
            Object previousVersion,
            SoftLock lock) {
        return committed(session, key, value, version);
    }
}
