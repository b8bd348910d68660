package io.concord.quarkus.runtime;

import io.quarkus.arc.Arc;
import io.quarkus.cache.CacheManager;
import io.quarkus.cache.CacheManagerInfo;
import io.quarkus.runtime.ShutdownContext;
import io.quarkus.runtime.annotations.Recorder;
import io.quarkus.runtime.metrics.MetricsFactory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The objects that the build steps give to Quarkus. */
@Recorder
public class ConcordRecorder {
    /** The value of {@code quarkus.cache.type}. */
    public static final String TYPE = "concord";

    /** The caches close last. Quarkus awaits its workers only after it has destroyed the beans. */
    public Supplier<Caches> caches(List<String> allowedClasses, ShutdownContext shutdown) {
        var opened = new CopyOnWriteArrayList<Caches>();
        shutdown.addLastShutdownTask(() -> opened.forEach(Caches::close));
        return () -> {
            var caches = new Caches(allowedClasses);
            opened.add(caches);
            return caches;
        };
    }

    public CacheManagerInfo cacheType() {
        return new CacheManagerInfo() {
            @Override
            public boolean supports(CacheManagerInfo.Context context) {
                return context.cacheEnabled() && context.cacheType().equals(TYPE);
            }

            @Override
            public Supplier<CacheManager> get(CacheManagerInfo.Context context) {
                return () -> Caches.ofApplication().open(context.cacheNames());
            }
        };
    }

    public Consumer<MetricsFactory> meters() {
        return factory -> {
            var manager = Arc.container().instance(CacheManager.class).get();
            for (var name : manager.getCacheNames()) {
                if (manager.getCache(name).orElseThrow() instanceof QuarkusCache cache
                        && Caches.ofApplication().hasMeters(name)) {
                    new Meters(factory, cache).publish();
                }
            }
        };
    }
}
