package io.concord.jcache;

import io.concord.jcache.foreign.EhcacheFile;
import io.concord.transport.StoreConnection;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A caching provider that wraps the connections of its caches to simulate faults. It is in this package to use package-private
 * classes.
 */
public final class FlawedCachingProvider extends ConcordCachingProvider {
    public FlawedCachingProvider(UnaryOperator<StoreConnection> flaw) {
        super((key, properties) -> {
            var sound = ManagerEnvironment.of(key, properties);
            return new ManagerEnvironment(
                    flaw.apply(sound.connection()),
                    sound.timeout(),
                    sound.unreadableIsMiss(),
                    sound.codecs(),
                    sound.near(),
                    sound.caches(),
                    EhcacheFile.NONE,
                    List.of());
        });
    }
}
