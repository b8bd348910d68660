package io.concord.spring.boot;

import io.concord.jcache.ConcordCachingProvider;
import java.util.Map;
import javax.cache.Caching;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.MapPropertySource;

/**
 * Makes Concord the JCache provider of {@code spring.cache.type=jcache} if no provider is registered. Boot needs a registered
 * provider or the name of one, and the starter registers none.
 */
final class JCacheByDefault implements ApplicationListener<ApplicationEnvironmentPreparedEvent>, Ordered {
    static final String PROVIDER = "spring.cache.jcache.provider";

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        var environment = event.getEnvironment();
        if ("jcache".equalsIgnoreCase(environment.getProperty("spring.cache.type"))
                && !environment.containsProperty(PROVIDER)
                && !Caching.getCachingProviders().iterator().hasNext()) {
            environment
                    .getPropertySources()
                    .addLast(new MapPropertySource(
                            "Concord as the JCache provider",
                            Map.of(PROVIDER, ConcordCachingProvider.class.getName())));
        }
    }

    /** Runs after the application's own configuration has been read. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }
}
