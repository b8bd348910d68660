package io.concord.spring.boot;

import io.concord.jcache.ConcordCachingProvider;
import io.concord.jcache.api.ConcordCaches;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import javax.cache.CacheManager;
import javax.cache.Caching;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.util.ClassUtils;

/** Gives Hibernate a JCache manager with the starter's connection, unless the application has chosen another cache for it. */
record HibernateCaches(BeanFactory beans) {
    static final String REGION_FACTORY = "org.hibernate.cache.jcache.internal.JCacheRegionFactory";
    static final String CUSTOMIZER = "org.springframework.boot.hibernate.autoconfigure.HibernatePropertiesCustomizer";

    private static final String JCACHE = "hibernate.javax.cache.";
    private static final String FACTORY = "hibernate.cache.region.factory_class";
    private static final String OF_CONCORD = "io.concord.jcache.hibernate.ConcordRegionFactory";

    /** Implements Boot's {@code HibernatePropertiesCustomizer}, which has this name. */
    @SuppressWarnings("unchecked")
    Boot3.Implementation as(String customizer) {
        return new Boot3.Implementation(Boot3.type(customizer), arguments -> {
            customize((Map<String, Object>) arguments[0]);
            return null;
        });
    }

    void customize(Map<String, Object> settings) {
        if (needsManager(settings)
                && isJCache(settings.get(FACTORY), settings.containsKey(JCACHE + "provider"))
                && isForStarter(settings.get(JCACHE + "provider"))) {
            settings.put(JCACHE + "cache_manager", manager(file(settings.get(JCACHE + "uri"))));
            settings.putIfAbsent(JCACHE + "missing_cache_strategy", "create");
        }
    }

    /** Returns whether the region factory is meant for the starter's manager. Refuses one that would find no provider. */
    private static boolean isJCache(@Nullable Object factory, boolean namesProvider) {
        var lineage = Stream.<Class<?>>iterate(classOf(factory), Objects::nonNull, Class::getSuperclass)
                .toList();
        var names = lineage.stream().map(Class::getName).toList();
        if (String.valueOf(factory).matches("jcache|.*JCacheRegionFactory")
                || names.contains(OF_CONCORD)
                || names.indexOf(REGION_FACTORY) == 0) {
            return true;
        }
        if (names.contains(REGION_FACTORY)
                && !namesProvider
                && !Caching.getCachingProviders().iterator().hasNext()
                && lineage.stream().limit(names.indexOf(REGION_FACTORY)).noneMatch(HibernateCaches::findsItsManager)) {
            throw new IllegalStateException("the region factory " + names.get(0) + " cannot use Concord; let it extend "
                    + OF_CONCORD + " instead of JCacheRegionFactory");
        }
        return false;
    }

    /** Hibernate takes a name, a class or an object. */
    private static @Nullable Class<?> classOf(@Nullable Object factory) {
        if (factory instanceof String name) {
            return ClassUtils.isPresent(name, null) ? ClassUtils.resolveClassName(name, null) : null;
        }
        return factory == null || factory instanceof Class ? (Class<?>) factory : factory.getClass();
    }

    private static boolean findsItsManager(Class<?> factory) {
        return Arrays.stream(factory.getDeclaredMethods())
                .anyMatch(method -> method.getName().matches("prepareForUse|resolveCacheManager|getCachingProvider"));
    }

    private static boolean needsManager(Map<String, Object> settings) {
        return !"false".equals(String.valueOf(settings.get("hibernate.cache.use_second_level_cache")))
                && !settings.containsKey(JCACHE + "cache_manager");
    }

    /** Finds the file as Hibernate does: by its URL, or on the class path. */
    private static @Nullable URI file(@Nullable Object location) {
        try {
            return location == null
                    ? null
                    : new DefaultResourceLoader()
                            .getResource(location.toString().strip().replaceFirst("^classpath:/*", ""))
                            .getURI();
        } catch (IOException e) {
            throw new IllegalStateException(
                    JCACHE + "uri is '" + location + "', which is neither a URL nor a file on the class path", e);
        }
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

    /** Opens a manager that Hibernate closes, unless Spring's caches have a manager that fits. */
    private CacheManager manager(@Nullable URI file) {
        if (beans.getBeanProvider(CacheManager.class).getIfUnique() instanceof ConcordCaches shared
                && (file == null || file.equals(shared.getURI()))) {
            return shared;
        }
        var own = new ConcordCachingProvider()
                .getCacheManager(
                        file, null, beans.getBean(ClientConnection.class).ofCaches());
        beans.getBean(JCacheSettings.class).configure(own.unwrap(ConcordCaches.class));
        return own;
    }
}
