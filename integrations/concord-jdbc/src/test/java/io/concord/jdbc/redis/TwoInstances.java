package io.concord.jdbc.redis;

import io.concord.embedded.EmbeddedConcord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Gives a test class two instances for each {@link Provider}. Each test begins with an empty {@link Instance#cache()}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TwoInstances {
    private final Map<Provider, Instance> first = new EnumMap<>(Provider.class);
    private final Map<Provider, Instance> second = new EnumMap<>(Provider.class);
    private Servers servers;

    /** @param number 1 or 2 */
    abstract Instance.Setup setup(int number);

    @BeforeAll
    void startServers(@TempDir Path directory) throws IOException {
        servers = new Servers(directory, EmbeddedConcord.builder());
    }

    @AfterEach
    void clear() {
        first.values().forEach(instance -> instance.cache().invalidate());
    }

    @AfterAll
    void stopServers() {
        servers.close();
    }

    Instance first(Provider provider) {
        return first.computeIfAbsent(provider, missing -> servers.start(provider, setup(1)));
    }

    Instance second(Provider provider) {
        return second.computeIfAbsent(provider, missing -> servers.start(provider, setup(2)));
    }
}
