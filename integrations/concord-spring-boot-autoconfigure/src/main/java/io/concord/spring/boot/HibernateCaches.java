package io.concord.spring.boot;

import io.concord.jcache.ConcordCachingProvider;
import io.concord.jcache.api.ConcordCaches;
import java.util.List;
import java.util.Map;
import java.util.stream.StreamSupport;
import javax.cache.CacheManager;
import javax.cache.Caching;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.io.ClassPathResource;

/** Gives Hibernate a JCache manager with the starter's connection, unless the application has chosen another cache for it. */
record HibernateCaches(BeanFactory beans) {
    static final String REGION_FACTORY = "org.hibernate.cache.jcache.internal.JCacheRegionFactory";
    static final String CUSTOMIZER = "org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer";

    /** The patterns of the serial filter for Hibernate's keys and entries. */
    static final String CLASSES = ";org.hibernate.cache.**;org.hibernate.query.internal.*";

    private static final String JCACHE = "hibernate.javax.cache.";

    /** Implements Boot's {@code HibernatePropertiesCustomizer}, which has this name. */
    @SuppressWarnings("unchecked")
    Boot3.Implementation as(String customizer) {
        return new Boot3.Implementation(Boot3.type(customizer), arguments -> {
            customize((Map<String, Object>) arguments[0]);
            return null;
        });
    }

    void customize(Map<String, Object> settings) {
        if (needsManager(settings) && isForStarter(settings.get(JCACHE + "provider"))) {
            settings.put(JCACHE + "cache_manager", manager());
            settings.putIfAbsent(JCACHE + "missing_cache_strategy", "create");
        }
    }

    private static boolean needsManager(Map<String, Object> settings) {
        return String.valueOf(settings.get("hibernate.cache.region.factory_class"))
                        .matches("jcache|.*JCacheRegionFactory")
                && !"false".equals(String.valueOf(settings.get("hibernate.cache.use_second_level_cache")))
                && !settings.containsKey(JCACHE + "cache_manager")
                && !settings.containsKey(JCACHE + "uri");
    }

    /** If Hibernate finds Concord and {@code concord.properties} by itself, it keeps that connection: it may be to another cluster. */
    private static boolean isForStarter(@Nullable Object named) {
        List<String> providers = named != null
                ? List.of(named.toString())
                : StreamSupport.stream(Caching.getCachingProviders().spliterator(), false)
                        .map(provider -> provider.getClass().getName())
                        .toList();
        return providers.isEmpty()
                || (providers.equals(List.of(ConcordCachingProvider.class.getName()))
                        && !new ClassPathResource("concord.properties").exists());
    }

    /** Without Spring's caches, opens a manager that Hibernate closes. */
    private CacheManager manager() {
        if (beans.getBeanProvider(CacheManager.class).getIfUnique() instanceof ConcordCaches shared) {
            return shared;
        }
        var own = new ConcordCachingProvider()
                .getCacheManager(
                        null, null, beans.getBean(ClientConnection.class).ofCaches());
        beans.getBean(JCacheSettings.class).configure(own.unwrap(ConcordCaches.class));
        return own;
    }
}
