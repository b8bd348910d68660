package io.concord.jcache;

import io.concord.cache.adapter.FrameworkSettings;
import io.concord.cache.cluster.Exceptions;
import io.concord.cache.codec.Codecs;
import io.concord.cache.codec.filter.SerialSettings;
import io.concord.cache.setup.CacheSources;
import io.concord.cache.setup.SetupResolver;
import io.concord.cache.statistics.Reporter;
import io.concord.jcache.api.InvalidSettingsException;
import io.concord.jcache.foreign.EhcacheFile;
import io.concord.jcache.foreign.ForeignUri;
import io.concord.settings.CacheOptions;
import io.concord.settings.ClientSettings;
import io.concord.settings.IllegalSettingsException;
import io.concord.settings.NearSettings;
import io.concord.settings.SettingLayer;
import io.concord.settings.SettingSource;
import io.concord.transport.ClientBuild;
import io.concord.transport.HttpStoreConnection;
import io.concord.transport.StoreConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * The objects that the caches of one manager share.
 *
 * @param timeout the timeout of an operation
 * @param unreadableIsMiss whether a value that this version of the application cannot decode is treated as absent
 * @param near the settings of each cache's near cache
 * @param file the file that the manager's URI names
 * @param cacheNames names and patterns of further caches that exist without {@code createCache}
 */
record ManagerEnvironment(
        StoreConnection connection,
        Duration timeout,
        boolean unreadableIsMiss,
        Codecs codecs,
        NearSettings near,
        CacheOptions caches,
        EhcacheFile file,
        List<String> cacheNames) {
    /**
     * Opens an HTTP connection with the application's settings.
     *
     * @throws InvalidSettingsException if the address or a setting is invalid
     */
    static ManagerEnvironment of(ManagerKey key, Properties properties) {
        try {
            return opened(key, properties);
        } catch (IllegalSettingsException e) {
            var problems = new ArrayList<>(e.problems());
            if (ForeignUri.isForeign(key.uri())) {
                problems.addAll(0, new ForeignUri(key.uri(), key.classLoader()).mistakes());
            }
            var invalid = new InvalidSettingsException(problems);
            invalid.initCause(e.getCause());
            throw invalid;
        }
    }

    private static ManagerEnvironment opened(ManagerKey key, Properties properties) {
        boolean isForeign = ForeignUri.isForeign(key.uri());
        var settings =
                ClientSettings.read(isForeign ? ClientSettings.DEFAULT_URI : key.uri(), properties, key.classLoader());
        var file = isForeign ? new ForeignUri(key.uri(), key.classLoader()).read(settings) : EhcacheFile.NONE;
        // An embedded store leaves no line in the log of its host.
        if (settings.embedded().isEmpty()) {
            ClientBuild.logConnection();
        }
        var values = settings.values();
        var serial = SerialSettings.defaults()
                .withFilter(values.serialFilter())
                .withPatternsOfFramework(properties.getProperty(FrameworkSettings.ADDED_PATTERNS, ""))
                .withValueFormatProvider(values.valueFormatProvider());
        return new ManagerEnvironment(
                HttpStoreConnection.openForCaches(settings, key.classLoader(), Exceptions::of),
                settings.transport().timeout(),
                values.undecodableIsMiss(),
                new Codecs(key.classLoader(), serial, values.compressFromBytes(), values.exactKeys()),
                settings.near(),
                settings.caches(),
                file,
                settings.opening().cacheNames());
    }

    CacheSources sources(String cache) {
        return CacheSources.of(cache, caches);
    }

    /** Names the instance, and returns the sender of its reports; empty if the connection has no HTTP. */
    Optional<Reporter> reporter(String application) {
        return connection instanceof HttpStoreConnection http
                ? Optional.of(new Reporter(http.identify(application), http.reports()))
                : Optional.empty();
    }

    /** Throws if a cache with these settings of a framework could not open. */
    void checkDefaults(Map<String, String> settings) {
        new SetupResolver(sources("*").with(SettingSource.FRAMEWORK, none -> SettingLayer.ofFramework(settings)), near)
                .checkExpiry();
    }
}
