package io.concord.jcache.hibernate;

import java.util.Map;
import org.hibernate.Version;
import org.hibernate.boot.Metadata;
import org.hibernate.boot.registry.StandardServiceRegistryBuilder;
import org.hibernate.boot.spi.BootstrapContext;
import org.hibernate.cache.internal.RegionFactoryInitiator;
import org.hibernate.cache.spi.RegionFactory;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.integrator.spi.Integrator;
import org.hibernate.service.spi.ServiceContributor;
import org.hibernate.service.spi.ServiceRegistryImplementor;
import org.hibernate.service.spi.SessionFactoryServiceRegistry;

/** Replaces Hibernate's region factory for JCache with a {@link ConcordRegionFactory}. Hibernate finds this class as a service. */
public final class HibernateExtension implements ServiceContributor, Integrator {
    private static final boolean APPLIES = !Version.getVersionString().matches("[45]\\..*")
            && has("org.hibernate.cache.jcache.internal.JCacheRegionFactory");
    private static final boolean HAS_REACTIVE = has("org.hibernate.reactive.mutiny.Mutiny");

    private static boolean has(String className) {
        try {
            Class.forName(className);
            return true;
        } catch (ClassNotFoundException | LinkageError absent) {
            return false;
        }
    }

    /** The observers would replace the services of Hibernate Reactive. In Quarkus, the extension adds them to the other persistence units. */
    private static boolean mayBeReactive(StandardServiceRegistryBuilder services) {
        return HAS_REACTIVE && services.getClass().getName().matches("(org\\.hibernate\\.reactive|io\\.quarkus)\\..*");
    }

    @Override
    public void contribute(StandardServiceRegistryBuilder services) {
        if (APPLIES && !mayBeReactive(services)) {
            ObservingServices.initiators().forEach(services::addInitiator);
            services.addInitiator(new RegionFactoryInitiator() {
                @Override
                protected RegionFactory resolveRegionFactory(
                        Map<String, Object> settings, ServiceRegistryImplementor registry) {
                    return ConcordRegionFactory.insteadOf(super.resolveRegionFactory(settings, registry));
                }
            });
        }
    }

    @Override
    public void integrate(Metadata metadata, BootstrapContext context, SessionFactoryImplementor sessions) {
        if (APPLIES
                && sessions.getServiceRegistry().getService(RegionFactory.class)
                        instanceof ConcordRegionFactory regions) {
            regions.use(metadata, sessions);
        }
    }

    /** Does nothing. Hibernate 5 would not start without this method. */
    public void integrate(
            Metadata metadata, SessionFactoryImplementor sessions, SessionFactoryServiceRegistry services) {}

    @Override
    public void disintegrate(SessionFactoryImplementor sessions, SessionFactoryServiceRegistry services) {}
}
