package io.concord.spring.boot;

import io.concord.spring.ConcordCacheManager;
import io.concord.spring.ConcordSpringCache;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.cache.metrics.CacheMetricsRegistrar;

/** Binds the meters of caches that are created on first use. Boot binds only those of the caches that it finds at startup. */
final class LateCacheMeters implements SmartInitializingSingleton {
    private final ListableBeanFactory beans;

    LateCacheMeters(ListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public void afterSingletonsInstantiated() {
        beans.getBeanProvider(CacheMetricsRegistrar.class)
                .ifUnique(registrar -> beans.getBeansOfType(ConcordCacheManager.class, false, true)
                        .forEach((beanName, manager) -> follow(registrar, manager, managerTag(beanName))));
    }

    private void follow(CacheMetricsRegistrar registrar, ConcordCacheManager manager, Tag managerTag) {
        manager.addCreationListener(cache -> registrar.bindCacheToRegistry(cache, managerTag));
        // Other beans may have used a cache since Boot has looked.
        manager.getConcordCaches().stream()
                .filter(cache -> !hasMeters(cache, managerTag))
                .forEach(cache -> registrar.bindCacheToRegistry(cache, managerTag));
    }

    private boolean hasMeters(ConcordSpringCache cache, Tag managerTag) {
        var tags = List.of(Tag.of("cache", cache.getName()), managerTag);
        return beans.getBeanProvider(MeterRegistry.class).stream()
                .anyMatch(registry -> registry.find("cache.puts").tags(tags).meter() != null);
    }

    /** Returns the tag that Boot gives to the other caches of the manager: {@code shop} for the bean {@code shopCacheManager}. */
    private static Tag managerTag(String beanName) {
        return Tag.of("cache.manager", beanName.replaceFirst("(?i)(?<=.)cacheManager$", ""));
    }
}
