package io.concord.contract;

import io.concord.cdi.internal.ConcordExtension;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.inject.Singleton;
import javax.cache.CacheManager;

/** Starts Weld with a test's cache manager. */
public final class Containers {
    private Containers() {}

    record Parts(CacheManager manager) {}

    static class Given implements Extension {
        private final Parts parts;

        Given(Parts parts) {
            this.parts = parts;
        }

        void add(@Observes AfterBeanDiscovery beans) {
            beans.addBean().types(Parts.class).createWith(context -> parts);
        }
    }

    @Singleton
    static class Producers {
        @Produces
        @Singleton
        CacheManager manager(Parts given) {
            return given.manager();
        }
    }

    public static SeContainer start(CacheManager manager, Class<?> bean) {
        return SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(new ConcordExtension(), new Given(new Parts(manager)))
                .addBeanClasses(Producers.class, bean)
                .initialize();
    }
}
