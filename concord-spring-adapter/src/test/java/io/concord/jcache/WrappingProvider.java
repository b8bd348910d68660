package io.concord.jcache;

import io.concord.jcache.foreign.EhcacheFile;
import io.concord.transport.StoreConnection;
import java.util.List;
import java.util.function.UnaryOperator;

/** A provider that wraps the connection of each manager. It is in this package because the constructor for that is not public. */
public final class WrappingProvider extends ConcordCachingProvider {
    public WrappingProvider(UnaryOperator<StoreConnection> between) {
        super((key, properties) -> {
            var real = ManagerEnvironment.of(key, properties);
            return new ManagerEnvironment(
                    between.apply(real.connection()),
                    real.timeout(),
                    real.unreadableIsMiss(),
                    real.codecs(),
                    real.near(),
                    real.caches(),
                    EhcacheFile.NONE,
                    List.of());
        });
    }
}
