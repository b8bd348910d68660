package io.concord.spring;

import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.TokenSupplier;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanCreationNotAllowedException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.cache.jcache.JCacheManagerFactoryBean;

/**
 * Keeps a cache manager open until the application's beans are destroyed. Their last methods and tasks may evict, but Spring knows
 * no dependency between a cached method and its manager.
 */
final class ShutdownOrder {
    private ShutdownOrder() {}

    /** If the context is closing, destroys all beans but those that the manager with this name needs to reach the cluster. */
    static void destroyOthers(@Nullable BeanFactory factory, String manager) {
        if (!(factory instanceof DefaultListableBeanFactory beans) || !isClosing(beans)) {
            return;
        }
        var needed = needed(beans, manager);
        if (needed.isEmpty()) {
            // Continues in Spring's own order. Spring destroys no bean twice.
            beans.destroySingletons();
            return;
        }
        var names = beans.getSingletonNames();
        for (int i = names.length - 1; i >= 0; i--) {
            if (!needed.contains(names[i]) && beans.containsBeanDefinition(names[i])) {
                beans.destroySingleton(names[i]);
            }
        }
    }

    /** A closing factory refuses new singletons. Unlike {@code ContextClosedEvent}, this also shows the end of a failed start. */
    private static boolean isClosing(DefaultListableBeanFactory beans) {
        try {
            beans.getSingleton(ShutdownOrder.class.getName(), () -> {
                throw new CancellationException();
            });
            return false;
        } catch (BeanCreationNotAllowedException | CancellationException e) {
            return e instanceof BeanCreationNotAllowedException;
        }
    }

    private static Set<String> needed(DefaultListableBeanFactory beans, String manager) {
        var dependencies = new HashSet<String>();
        addWithDependencies(beans, manager, dependencies);
        var needed = new HashSet<String>();
        for (var name : beans.getSingletonNames()) {
            var bean = beans.getSingleton(name);
            if (isJCacheManager(bean) || (dependencies.contains(name) && isResource(bean))) {
                addWithDependencies(beans, name, needed);
            }
        }
        return needed;
    }

    static boolean isJCacheManager(@Nullable Object bean) {
        return (bean instanceof JCacheManagerFactoryBean factory ? factory.getObject() : bean) instanceof ConcordCaches;
    }

    /** An executor ends first, because its tasks may evict. */
    private static boolean isResource(@Nullable Object bean) {
        return bean instanceof TokenSupplier
                || bean instanceof FactoryBean
                || (bean instanceof AutoCloseable && !(bean instanceof Executor));
    }

    private static void addWithDependencies(DefaultListableBeanFactory beans, String name, Set<String> names) {
        if (names.add(name)) {
            for (var dependency : beans.getDependenciesForBean(name)) {
                addWithDependencies(beans, dependency, names);
            }
        }
    }
}
