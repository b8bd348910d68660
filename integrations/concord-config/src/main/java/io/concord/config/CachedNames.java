package io.concord.config;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/**
 * The names of all properties, which SmallRye Config caches since version 3.4. It finds the elements of lists and maps by these names,
 * so the cache must be refreshed after a change. This class uses reflection, because other implementations lack that method.
 */
final class CachedNames {
    private static final System.Logger LOG = System.getLogger(CachedNames.class.getName());
    private static final String REFRESH = "getLatestPropertyNames";

    private final ClassLoader application;
    private final boolean isCached;
    private volatile @Nullable Config served;

    /** @param sample any configuration of the application's implementation */
    CachedNames(ClassLoader application, Config sample) {
        this.application = application;
        isCached = Arrays.stream(sample.getClass().getMethods())
                .anyMatch(method -> method.getName().equals(REFRESH));
    }

    /** Sets the configuration of a CDI application. Without it, the one of {@link ConfigProvider} is refreshed. */
    void serve(Config config) {
        served = config;
    }

    /** Returns the configuration to refresh. Waits while the application builds it, so the caller must hold no lock. */
    Optional<Config> owner() {
        return isCached ? Optional.ofNullable(served).or(() -> RegisteredConfig.find(application)) : Optional.empty();
    }

    static void refresh(Config owner) {
        try {
            owner.getClass().getMethod(REFRESH).invoke(owner);
        } catch (ReflectiveOperationException e) {
            LOG.log(Level.WARNING, "the names of the properties cannot be refreshed; lists and maps can be old", e);
        }
    }
}
