package io.concord.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.jcache.ConcordCachingProvider;
import javax.cache.CacheManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.weaving.LoadTimeWeaverAware;
import org.springframework.instrument.classloading.LoadTimeWeaver;

@Tag("boot-3")
class EarlyBeansTest {
    /** Starts before all other beans, like JPA's factory. */
    record Early(CacheManager manager) implements LoadTimeWeaverAware {
        @Override
        public void setLoadTimeWeaver(LoadTimeWeaver weaver) {}
    }

    @Test
    void a_bean_that_starts_first_gets_a_manager_with_the_settings() {
        Applications.withCaching()
                .withBean(Early.class)
                .withPropertyValues(
                        "spring.cache.type=jcache",
                        "concord.client.timeout-millis=200",
                        JCacheByDefault.PROVIDER + "=" + ConcordCachingProvider.class.getName())
                .run(context -> assertThat(
                                context.getBean(Early.class).manager().getProperties())
                        .containsKey("concord.client.timeout-millis"));
    }
}
