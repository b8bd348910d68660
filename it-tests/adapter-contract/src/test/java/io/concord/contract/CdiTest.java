package io.concord.contract;

import io.concord.cdi.internal.ConcordExtension;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import javax.cache.CacheManager;
import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResult;
import javax.cache.annotation.CacheValue;

/** The contract for the annotations of JSR-107 on Weld. */
class CdiTest extends RefreshContract {
    /** Gives a container the objects of its test. */
    static class Given implements Extension {
        private final CacheManager manager;
        private final Table table;

        Given(CacheManager manager, Table table) {
            this.manager = manager;
            this.table = table;
        }

        void add(@Observes AfterBeanDiscovery beans) {
            beans.addBean().types(Parts.class).createWith(context -> new Parts(manager, table));
        }
    }

    record Parts(CacheManager manager, Table table) {}

    @Singleton
    static class Producers {
        @Produces
        @Singleton
        CacheManager manager(Parts given) {
            return given.manager();
        }
    }

    @ApplicationScoped
    @CacheDefaults(cacheName = CACHE)
    static class Prices {
        // Justification: the container sets the field.
        @SuppressWarnings("NullAway.Init")
        @Inject
        Parts given;

        @CacheResult
        Object read(String key) {
            return given.table().load(key);
        }

        @CachePut
        void put(String key, @CacheValue Object value) {}

        @CacheRemove
        void evict(String key) {}
    }

    @Override
    CacheUnderTest open(CacheManager manager) {
        var container = SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(new ConcordExtension(), new Given(manager, table))
                .addBeanClasses(Producers.class, Prices.class)
                .initialize();
        var prices = container.select(Prices.class).get();
        return new Calls(prices::read, prices::put, prices::evict, container::close);
    }
}
