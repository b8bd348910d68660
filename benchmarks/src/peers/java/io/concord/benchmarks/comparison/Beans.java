package io.concord.benchmarks.comparison;

import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Registers caching as an application's configuration does. */
final class Beans {
    /** The cache's advice is outside that of the transactions, as it is in Spring Boot. */
    @EnableCaching(order = 1)
    static class Caching {}

    private Beans() {}

    /** Spring must know the manager's class before it creates the beans. */
    static void enableCaching(AnnotationConfigApplicationContext context, CacheManager manager) {
        var definition = new RootBeanDefinition(manager.getClass());
        definition.setInstanceSupplier(() -> manager);
        context.registerBeanDefinition("cacheManager", definition);
        context.register(Caching.class);
    }
}
