package io.concord.spring.boot;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;

/** Runners for applications with the auto-configurations of Spring Boot and Concord. None of them needs a cluster. */
final class Applications {
    private static final ApplicationContextRunner WITHOUT_CACHING = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    Moved.CACHE_AUTO_CONFIGURATION.type(),
                    Moved.CACHE_METRICS_AUTO_CONFIGURATION.type(),
                    ConcordConnectionAutoConfiguration.class,
                    ConcordAutoConfiguration.class,
                    ConcordHealthAutoConfiguration.class,
                    ConcordMetersAutoConfiguration.class,
                    Boot3HealthAutoConfiguration.class,
                    ClientHealthAutoConfiguration.class,
                    Boot3MetersAutoConfiguration.class));

    private Applications() {}

    static ApplicationContextRunner withoutCaching() {
        return WITHOUT_CACHING;
    }

    static ApplicationContextRunner withCaching() {
        return WITHOUT_CACHING.withUserConfiguration(Caching.class);
    }

    @EnableCaching
    @Configuration(proxyBeanMethods = false)
    static class Caching {}
}
