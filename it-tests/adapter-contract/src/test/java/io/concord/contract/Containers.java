package io.concord.contract;

import io.concord.cdi.internal.ConcordExtension;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import javax.cache.CacheManager;

/** Starts Weld with a test's cache manager. */
public final class Containers {
    private Containers() {}

    record Parts(CacheManager manager) {}

    /** Turns each object into a bean of its class. */
    static class Given implements Extension {
        private final List<Object> objects;

        Given(List<Object> objects) {
            this.objects = objects;
        }

        void add(@Observes AfterBeanDiscovery beans) {
            objects.forEach(object -> beans.addBean().types(object.getClass()).createWith(context -> object));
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
        return start(manager, List.of(), bean);
    }

    /** @param injectable further objects that the beans can inject */
    public static SeContainer start(CacheManager manager, List<Object> injectable, Class<?>... beans) {
        var objects = new ArrayList<>(injectable);
        objects.add(new Parts(manager));
        return SeContainerInitializer.newInstance()
                .disableDiscovery()
                .addExtensions(new ConcordExtension(), new Given(objects))
                .addBeanClasses(Producers.class)
                .addBeanClasses(beans)
                .initialize();
    }
}
