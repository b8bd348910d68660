package io.concord.spring.boot;

import io.concord.client.config.ConfigChange;
import io.concord.client.config.StoredConfig;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.bootstrap.BootstrapRegistry.InstanceSupplier;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;

/**
 * The configurations that an application has imported. They stay open when Spring Cloud Context imports them again for a refresh.
 */
final class ImportedConfigs implements AutoCloseable {
    private static final String BEAN = "concordConfigs";

    private final Map<String, StoredConfig> byPrefix = new LinkedHashMap<>();
    private final Set<String> changed = new HashSet<>();
    private @Nullable Consumer<Set<String>> follower;

    /**
     * Returns the configurations of the application that is starting. They become a bean of its context, which closes them, also
     * if the start fails.
     */
    static ImportedConfigs of(ConfigurableBootstrapContext start) {
        if (!start.isRegistered(ImportedConfigs.class)) {
            var configs = new ImportedConfigs();
            start.register(ImportedConfigs.class, InstanceSupplier.of(configs));
            start.addCloseListener(event -> {
                var beans = (DefaultListableBeanFactory)
                        event.getApplicationContext().getBeanFactory();
                beans.registerSingleton(BEAN, configs);
                beans.registerDisposableBean(BEAN, configs::close);
            });
        }
        return Objects.requireNonNull(start.get(ImportedConfigs.class));
    }

    synchronized StoredConfig open(ConfigImport resource) {
        return byPrefix.computeIfAbsent(resource.prefix(), prefix -> {
            var config = resource.open();
            config.addListener(this::add);
            return config;
        });
    }

    private synchronized void add(List<ConfigChange> changes) {
        // The names of properties do not have the profile.
        changes.forEach(change -> changed.add(change.name().replaceFirst("^%[^.]*\\.", "")));
        notifyListeners();
    }

    /** Tells a follower the names of changed properties, also of those that have changed until now. */
    synchronized void follow(Consumer<Set<String>> refresh) {
        follower = refresh;
        notifyListeners();
    }

    private void notifyListeners() {
        if (follower != null && !changed.isEmpty()) {
            var names = Set.copyOf(changed);
            changed.clear();
            follower.accept(names);
        }
    }

    /** Returns the revision of each configuration by its prefix, and whether it can be old. */
    synchronized Map<String, Map<String, Object>> states() {
        return byPrefix.values().stream()
                .collect(Collectors.toMap(
                        StoredConfig::prefix,
                        config -> Map.of("revision", config.revision(), "stale", config.isStale())));
    }

    @Override
    public synchronized void close() {
        byPrefix.values().forEach(StoredConfig::close);
    }
}
