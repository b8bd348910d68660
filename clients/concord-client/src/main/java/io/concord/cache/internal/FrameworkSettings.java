package io.concord.cache.internal;

import io.concord.jcache.api.ConcordCache;
import io.concord.settings.CacheOptions;
import io.concord.settings.CacheSetting;
import io.concord.settings.SettingLayer;
import io.concord.settings.SettingSource;
import io.concord.settings.SettingType;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import javax.cache.Cache;
import javax.cache.configuration.Configuration;

/** Passes settings by name from a framework to the client, so that a new setting needs no change of an adapter. Caches unwrap to it. */
public interface FrameworkSettings {
    /** The time that is written {@code never}. */
    Duration NEVER = SettingType.NEVER;

    /** See {@link CacheOptions#FROM_STARTER}. */
    String FROM_STARTER = CacheOptions.FROM_STARTER;

    /** See {@link CacheOptions#THROUGH_FRAMEWORK}. */
    String THROUGH_FRAMEWORK = CacheOptions.THROUGH_FRAMEWORK;

    /** See {@link CacheOptions#FROM_OLD_CACHE}. */
    String FROM_OLD_CACHE = CacheOptions.FROM_OLD_CACHE;

    /** The client's managers implement it. */
    interface OfManager {
        /** Throws if a cache with these settings could not open. */
        void checkDefaults(Map<String, String> settings);

        /** Creates a cache that knows the settings from its beginning, as its near cache needs. */
        Cache<Object, Object> createCache(
                String name, Configuration<Object, Object> configuration, Map<String, String> settings);

        /**
         * Opens a local cache with the settings of the application's builder. They override all defaults, and yield to the properties that
         * name the cache. A cache that is open already loses its local values.
         *
         * @throws IllegalStateException if a builder has opened this cache before, or a property shares its values
         */
        ConcordCache<Object, Object> openLocal(String name, Map<String, String> settings);
    }

    void accept(Map<String, String> settings);

    /** Returns the types of the settings that a framework can give, by their names. */
    static Map<String, Class<?>> types() {
        return CacheSetting.of(SettingSource.FRAMEWORK).stream()
                .collect(Collectors.toMap(
                        CacheSetting::name, setting -> setting.type().javaType()));
    }

    /** Returns the value of a setting, which has one of the {@link #types}. Throws an {@link IllegalArgumentException} if there is none. */
    static Object parse(String name, String text) {
        return SettingLayer.ofFramework(Map.of(name, text))
                .values()
                .values()
                .iterator()
                .next()
                .value();
    }
}
