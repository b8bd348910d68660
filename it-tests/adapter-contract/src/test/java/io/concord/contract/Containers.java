package io.concord.contract;

import io.concord.cdi.internal.ConcordExtension;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import javax.cache.CacheManager;
import org.apache.openwebbeans.se.OWBInitializer;
import org.jboss.weld.environment.se.Weld;

/** Starts a container of CDI with a test's cache manager. */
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
        return start(new Weld(), manager, injectable, beans);
    }

    /** OpenWebBeans has one container for each class loader, and would add the extensions of Weld. */
    public static SeContainer startOpenWebBeans(CacheManager manager, Class<?> bean) {
        var loader = new ClassLoader(bean.getClassLoader()) {
            @Override
            public Enumeration<URL> getResources(String name) throws IOException {
                return name.endsWith(Extension.class.getName())
                        ? Collections.emptyEnumeration()
                        : super.getResources(name);
            }
        };
        return start(new OWBInitializer().setClassLoader(loader), manager, List.of(), bean);
    }

    private static SeContainer start(
            SeContainerInitializer container, CacheManager manager, List<Object> injectable, Class<?>... beans) {
        var objects = new ArrayList<>(injectable);
        objects.add(new Parts(manager));
        return container
                .disableDiscovery()
                .addExtensions(new ConcordExtension(), new Given(objects))
                .addBeanClasses(Producers.class)
                .addBeanClasses(beans)
                .initialize();
    }
}
