package io.concord.caffeine;

import io.concord.cache.adapter.DirectCache;
import io.concord.cache.adapter.EngineManager;
import io.concord.jcache.ConcordCachingProvider;
import java.util.Map;
import java.util.Properties;
import java.util.function.ToLongBiFunction;
import org.jspecify.annotations.Nullable;

/** A cache manager that opens with its first cache. Its provider is private, so that no other code closes it. Thread-safe. */
final class OwnConnection implements DirectCache.Source {
    private final ConcordCachingProvider provider = new ConcordCachingProvider();

    /** The first use can come from a thread that does not see the application's classes. */
    private final ClassLoader loader = provider.getDefaultClassLoader();

    private final Properties settings;
    private boolean isClosed;

    OwnConnection(Properties settings) {
        this.settings = (Properties) settings.clone();
    }

    @Override
    public synchronized DirectCache openDirect(
            String name, Map<String, String> ofCache, @Nullable ToLongBiFunction<Object, Object> weigher) {
        if (isClosed) {
            throw new IllegalStateException("cache '" + name + "' cannot open: its ConcordCaffeine is closed");
        }
        return EngineManager.of(provider.getCacheManager(null, loader, settings))
                .openDirect(name, ofCache, weigher);
    }

    synchronized void close() {
        isClosed = true;
        provider.close();
    }
}
