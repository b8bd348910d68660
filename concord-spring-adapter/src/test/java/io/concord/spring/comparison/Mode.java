package io.concord.spring.comparison;

import io.concord.spring.ConcordCacheManager;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import org.springframework.cache.CacheManager;

/** A way to set up Concord. The settings are those of the client, without {@code concord.client.}. */
enum Mode {
    OFF("near-cache=off"),
    TRANSACTION_AWARE("near-cache=off", Trait.DELAYS_CHANGES),
    VALIDATED("near-cache=validated compress-from-bytes=64"),
    BOUNDED("near-cache=bounded", Trait.ONE_CLIENT),
    COHERENT("near-cache=coherent"),
    SHARED("near-cache=coherent caches.prices.share-values=true", Trait.SHARES_VALUES),
    LOCAL("values=local", Trait.SHARES_VALUES),
    LOCAL_TRANSACTION_AWARE("values=local", Trait.SHARES_VALUES, Trait.DELAYS_CHANGES);

    enum Trait {
        /** Other clients may see old values. */
        ONE_CLIENT,
        /** A transaction does not see its own changes of the cache. */
        DELAYS_CHANGES,
        /** Callers must not change results, as with Caffeine. */
        SHARES_VALUES
    }

    private final String settings;
    private final Set<Trait> traits;

    Mode(String settings, Trait... traits) {
        this.settings = settings;
        this.traits = Set.of(traits);
    }

    boolean isLocal() {
        return settings.contains("values=local");
    }

    boolean sharesValues() {
        return traits.contains(Trait.SHARES_VALUES);
    }

    boolean delaysChanges() {
        return traits.contains(Trait.DELAYS_CHANGES);
    }

    /** Returns the cache managers of two instances. */
    List<CacheManager> managers() {
        var first = manager();
        return List.of(first, traits.contains(Trait.ONE_CLIENT) ? first : manager());
    }

    private CacheManager manager() {
        var properties = new Properties();
        for (var setting :
                (settings + " timeout-millis=30000 serial-filter=" + Mode.class.getPackageName() + ".**").split(" ")) {
            var parts = setting.split("=");
            properties.setProperty("concord.client." + parts[0], parts[1]);
        }
        var builder = ConcordCacheManager.builder(null, properties);
        return (delaysChanges() ? builder.transactionAware() : builder).build();
    }
}
