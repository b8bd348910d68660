package io.concord.spring.boot;

import io.concord.spring.ConcordSpringCache;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Configures the meters of {@link ConcordMetersAutoConfiguration} in Spring Boot 3. */
@AutoConfiguration(after = ConcordAutoConfiguration.class)
@ConditionalOnClass(
        value = {MeterRegistry.class, ConcordSpringCache.class},
        name = Boot3.CACHE_METRICS_REGISTRAR)
final class Boot3MetersAutoConfiguration {
    /** Binds all caches, with the tags that Boot gives to those of other managers. */
    @Bean
    @Lazy(false)
    LateCacheMeters concordLateCacheMeters(ListableBeanFactory beans) {
        return new LateCacheMeters(
                beans,
                (cache, managerTag) -> beans.getBeanProvider(MeterRegistry.class)
                        .ifUnique(new ConcordCacheMeters(
                                cache, Tags.of(managerTag).and("name", cache.getName()))::bindTo));
    }
}
