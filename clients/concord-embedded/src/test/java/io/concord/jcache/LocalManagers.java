package io.concord.jcache;

import io.concord.embedded.EmbeddedConcord;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import javax.cache.CacheManager;
import javax.cache.configuration.MutableConfiguration;

/** Instances of an application whose caches have local values, on one embedded store. */
final class LocalManagers implements AutoCloseable {
    final EmbeddedConcord store = EmbeddedConcord.start();
    private final List<CacheManager> managers = new ArrayList<>();

    static <K, V> MutableConfiguration<K, V> byReference() {
        return new MutableConfiguration<K, V>().setStoreByValue(false);
    }

    /** @param settings each is {@code key=value}, without {@code concord.client.} */
    CacheManager start(String... settings) {
        var properties = new Properties();
        properties.setProperty("concord.client.values", "local");
        for (var setting : settings) {
            properties.setProperty("concord.client." + setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        var manager = new ConcordCachingProvider().getCacheManager(URI.create(store.address()), null, properties);
        managers.add(manager);
        return manager;
    }

    @Override
    public void close() {
        managers.forEach(CacheManager::close);
        store.close();
    }
}
