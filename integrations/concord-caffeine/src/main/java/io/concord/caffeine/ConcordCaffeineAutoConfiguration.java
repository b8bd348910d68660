package io.concord.caffeine;

import io.concord.spring.boot.internal.cache.Managers;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/** Adds a {@link ConcordCaffeine} to an application with Concord's starter. It does not need {@code @EnableCaching}. */
@AutoConfiguration(afterName = "io.concord.spring.boot.ConcordConnectionAutoConfiguration")
@ConditionalOnClass(Managers.class)
@ConditionalOnBean(Managers.class)
public final class ConcordCaffeineAutoConfiguration {
    /** Lazy, so that an application that builds no cache opens no connection. */
    @Bean
    @Lazy
    @ConditionalOnMissingBean
    ConcordCaffeine concordCaffeine(Managers managers) {
        return SpringCaffeine.of(managers.real());
    }
}
