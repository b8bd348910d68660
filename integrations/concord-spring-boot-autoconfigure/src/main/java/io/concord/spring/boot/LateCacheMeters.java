package io.concord.spring.boot;

import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.ConcordCaches;
import io.concord.spring.ConcordCacheManager;
import io.concord.spring.ConcordJCacheManager;
import io.concord.spring.ConcordSpringCache;
import io.concord.spring.boot.internal.cache.Managers;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.search.Search;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;

/** Binds the meters that Boot misses: those of caches that are created on first use, are wrapped, or are used only through JCache. */
final class LateCacheMeters implements SmartInitializingSingleton {
    private final ListableBeanFactory beans;
    private final BiConsumer<ConcordSpringCache, Tag> binder;

    /** @param binder gets a cache and the tag of its manager */
    LateCacheMeters(ListableBeanFactory beans, BiConsumer<ConcordSpringCache, Tag> binder) {
        this.beans = beans;
        this.binder = binder;
    }

    @Override
    public void afterSingletonsInstantiated() {
        beans.getBeanProvider(Managers.class).ifUnique(managers -> managers.listenToSpare(this::bindWithoutBoot));
        Managers.all(beans).forEach((beanName, member) -> {
            var tag = managerTag(beanName);
            if (member.manager() instanceof ConcordCacheManager manager && beans.containsBean(beanName)) {
                follow(manager, tag, member.isCreating());
            } else if (member.manager() instanceof ConcordJCacheManager manager) {
                // Boot has no meters for the caches of a wrapper.
                manager.getConcordCaches().forEach(cache -> {
                    if (hasMeters(cache, tag)) {
                        bindOwnCounters(cache, tag);
                    } else {
                        binder.accept(cache, tag);
                    }
                });
            }
        });
    }

    /** Without a cache manager among the beans, Boot binds no caches. */
    private void bindWithoutBoot(ConcordSpringCache cache) {
        var tags = Tags.of(managerTag("concord")).and("name", cache.getName());
        beans.getBeanProvider(MeterRegistry.class).ifUnique(new ConcordCacheMeters(cache, tags)::bindTo);
    }

    /** Adds the meters that Boot's meters for JCache lack. */
    private void bindOwnCounters(ConcordSpringCache cache, Tag managerTag) {
        var tags = List.of(Tag.of("cache", cache.getName()), Tag.of("name", cache.getName()), managerTag);
        beans.getBeanProvider(MeterRegistry.class)
                .ifUnique(registry -> ConcordCacheMeters.bindOwnCounters(cache, tags, registry));
    }

    private void follow(ConcordCacheManager manager, Tag managerTag, Predicate<String> isCreatedBySpring) {
        var ofJCache = new ConcurrentHashMap<String, Runnable>();
        manager.addCreationListener(cache -> {
            Optional.ofNullable(ofJCache.remove(cache.getName())).ifPresent(Runnable::run);
            binder.accept(cache, managerTag);
        });
        // Other beans may have used a cache since Boot has looked.
        manager.getConcordCaches().stream()
                .filter(cache -> !hasMeters(cache, managerTag))
                .forEach(cache -> binder.accept(cache, managerTag));
        beans.getBeanProvider(MeterRegistry.class)
                .ifUnique(registry -> manager.getCacheManager()
                        .unwrap(ConcordCaches.class)
                        .configureCaches(cache -> {
                            if (!isCreatedBySpring.test(cache.getName())) {
                                Optional.ofNullable(ofJCache.remove(cache.getName()))
                                        .ifPresent(Runnable::run);
                                ofJCache.put(cache.getName(), bindJCache(cache, managerTag, registry));
                            }
                        }));
    }

    /** Binds a cache that has no meters. The result removes them, for a cache that Spring begins to use or that is created again. */
    private static Runnable bindJCache(ConcordCache<?, ?> cache, Tag managerTag, MeterRegistry registry) {
        if (registry.find("cache.puts").tag("cache", cache.getName()).meter() != null) {
            return () -> {};
        }
        var tags = Tags.of(managerTag).and("name", cache.getName());
        new ConcordCacheMeters(cache, null, tags).bindTo(registry);
        return () -> Search.in(registry).tags(tags).meters().forEach(registry::remove);
    }

    private boolean hasMeters(ConcordSpringCache cache, Tag managerTag) {
        var tags = List.of(Tag.of("cache", cache.getName()), managerTag);
        return beans.getBeanProvider(MeterRegistry.class).stream()
                .anyMatch(registry -> registry.find("cache.puts").tags(tags).meter() != null);
    }

    /** Returns the tag that Boot gives to the other caches of the manager: {@code shop} for the bean {@code shopCacheManager}. */
    private static Tag managerTag(String beanName) {
        return Tag.of("cache.manager", beanName.replaceAll("^scopedTarget[.]|(?i)(?<=.)cacheManager$", ""));
    }
}
