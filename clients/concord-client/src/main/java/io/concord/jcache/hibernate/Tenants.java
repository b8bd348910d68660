package io.concord.jcache.hibernate;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hibernate.binder.internal.TenantIdBinder;
import org.hibernate.boot.Metadata;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.engine.spi.SharedSessionContractImplementor;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.persister.entity.EntityPersister;
import org.jspecify.annotations.Nullable;

/** Tells whether other tenants can have cached a row. Hibernate puts the session's tenant into each key, also for shared rows. */
final class Tenants {
    private static final String SCHEMA_MAPPER = "hibernate.multi_tenant.schema_mapper";

    private final SessionFactoryImplementor sessions;

    /** The root entities of which each row belongs to one tenant. */
    private final Set<String> separated = new HashSet<>();

    private volatile boolean exist;

    Tenants(Metadata metadata, SessionFactoryImplementor sessions) {
        this.sessions = sessions;
        var options = sessions.getSessionFactoryOptions();
        boolean hasSchemas =
                options.isMultiTenancyEnabled() || sessions.getProperties().get(SCHEMA_MAPPER) != null;
        metadata.getEntityBindings().stream()
                .map(PersistentClass::getRootClass)
                .filter(root -> hasTenantId(root) || (hasSchemas && isInSchemaOfTenant(root)))
                .forEach(root -> separated.add(root.getEntityName()));
        exist = hasSchemas || !separated.isEmpty() || options.getCurrentTenantIdentifierResolver() != null;
    }

    /** Uses reflection, because the class of a filter has moved between Hibernate's versions. */
    private static boolean hasTenantId(PersistentClass root) {
        try {
            for (Object filter : (List<?>) root.getFilters()) {
                if (TenantIdBinder.FILTER_NAME.equals(
                        filter.getClass().getMethod("getName").invoke(filter))) {
                    return true;
                }
            }
            return false;
        } catch (ReflectiveOperationException unknown) {
            return false;
        }
    }

    private static boolean isInSchemaOfTenant(PersistentClass root) {
        return root.getTable().getSchema() == null && root.getTable().getCatalog() == null;
    }

    boolean exist() {
        return exist;
    }

    /** Notes the tenant of a session, because having one needs no setting. */
    void note(@Nullable String tenant) {
        if (tenant != null && !exist) {
            exist = true;
        }
    }

    /** Returns whether only the tenant of this session sees the rows of an entity that the session can change. */
    boolean ownsRows(SharedSessionContractImplementor session, EntityPersister entity) {
        var tenant = session.getTenantIdentifierValue();
        if (tenant == null) {
            return !exist;
        }
        var resolver = sessions.getCurrentTenantIdentifierResolver();
        return separated.contains(entity.getRootEntityName()) && (resolver == null || !resolver.isRoot(tenant));
    }
}
