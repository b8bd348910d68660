package io.concord.spring.boot;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Types that have different packages in Spring Boot 3 and 4. The tests run on both. */
enum Moved {
    CACHE_AUTO_CONFIGURATION("CacheAutoConfiguration", "autoconfigure.cache", "cache.autoconfigure"),
    CACHE_METRICS_AUTO_CONFIGURATION(
            "CacheMetricsAutoConfiguration", "actuate.autoconfigure.metrics.cache", "cache.autoconfigure.metrics"),
    CACHE_MANAGER_CUSTOMIZER("CacheManagerCustomizer", "autoconfigure.cache", "cache.autoconfigure"),
    JCACHE_MANAGER_CUSTOMIZER("JCacheManagerCustomizer", "autoconfigure.cache", "cache.autoconfigure"),
    JCACHE_PROPERTIES_CUSTOMIZER("JCachePropertiesCustomizer", "autoconfigure.cache", "cache.autoconfigure"),
    HEALTH_INDICATOR("HealthIndicator", "actuate.health", "health.contributor");

    private final String name;

    Moved(String simpleName, String inBoot3, String inBoot4) {
        var isBoot3 = SpringBootVersion.getVersion().startsWith("3.");
        name = "org.springframework.boot." + (isBoot3 ? inBoot3 : inBoot4) + "." + simpleName;
    }

    Class<?> type() {
        return Boot3.type(name);
    }

    /** Adds a bean of this interface. The function gets the arguments of its one abstract method. */
    Function<ApplicationContextRunner, ApplicationContextRunner> bean(
            String beanName, Function<Object[], @Nullable Object> function) {
        return runner -> withBean(runner, beanName, type(), new Boot3.Implementation(type(), function).getObject());
    }

    private static <T> ApplicationContextRunner withBean(
            ApplicationContextRunner runner, String name, Class<T> type, Object bean) {
        return runner.withBean(name, type, () -> type.cast(bean));
    }
}
