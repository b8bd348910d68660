package io.concord.jdbc.redis;

import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A Redis, a Concord store, and the instances that use them. */
final class Servers implements AutoCloseable {
    final Redis redis;
    private final EmbeddedConcord store;
    private final List<Instance> instances = new ArrayList<>();

    Servers(Path directory, EmbeddedConcord.Builder concord) throws IOException {
        redis = new Redis(directory);
        try {
            store = concord.start();
        } catch (RuntimeException e) {
            redis.close();
            throw e;
        }
    }

    Instance start(Provider provider, Instance.Setup setup) {
        var instance =
                provider == Provider.CONCORD ? Instance.with(store, setup) : Instance.with(redis, provider, setup);
        instances.add(instance);
        return instance;
    }

    @Override
    public void close() {
        try (redis;
                store) {
            instances.forEach(Instance::close);
        }
    }
}
