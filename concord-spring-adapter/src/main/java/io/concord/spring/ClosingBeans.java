package io.concord.spring;

import io.concord.jcache.api.ConcordCaches;
import io.concord.spi.ShutdownOrder;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationNotAllowedException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.cache.jcache.JCacheManagerFactoryBean;

/** Applies the {@link ShutdownOrder} to a cache manager. Spring knows no dependency between a cached method and its manager. */
final class ClosingBeans {
    private ClosingBeans() {}

    /** If the context is closing, destroys all beans but those that the manager with this name needs to reach the cluster. */
    static void destroyOthers(@Nullable BeanFactory factory, String manager) {
        if (factory instanceof DefaultListableBeanFactory beans && isClosing(beans)) {
            var names = Stream.of(beans.getSingletonNames())
                    .filter(beans::containsBeanDefinition)
                    .toList();
            new ShutdownOrder(
                            names,
                            name -> roleOf(beans.getSingleton(name)),
                            beans::getDependenciesForBean,
                            beans::destroySingleton)
                    .destroyOthers(manager);
        }
    }

    /** A factory bean counts as its JCache manager, or else as a resource. */
    private static @Nullable Object roleOf(@Nullable Object bean) {
        if (bean instanceof JCacheManagerFactoryBean factory && isJCacheManager(bean)) {
            return factory.getObject();
        }
        return bean instanceof FactoryBean ? (AutoCloseable) () -> {} : bean;
    }

    /** A closing factory refuses new singletons. Unlike {@code ContextClosedEvent}, this also shows the end of a failed start. */
    private static boolean isClosing(DefaultListableBeanFactory beans) {
        try {
            beans.getSingleton(ClosingBeans.class.getName(), () -> {
                throw new CancellationException();
            });
            return false;
        } catch (BeanCreationNotAllowedException | CancellationException e) {
            return e instanceof BeanCreationNotAllowedException;
        }
    }

    static boolean isJCacheManager(@Nullable Object bean) {
        return (bean instanceof JCacheManagerFactoryBean factory ? factory.getObject() : bean) instanceof ConcordCaches;
    }
}
