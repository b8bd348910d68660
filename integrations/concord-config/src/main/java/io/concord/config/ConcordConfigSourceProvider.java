package io.concord.config;

import io.concord.client.Concord;
import io.concord.client.ConcordBuilder;
import io.concord.client.config.StoredConfig;
import io.concord.settings.ClientKey;
import io.concord.settings.ConfigVariables;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.ConfigSourceProvider;

/**
 * Opens the source with the settings that the other sources have: system properties, environment variables and files of the
 * application.
 */
public final class ConcordConfigSourceProvider implements ConfigSourceProvider {
    private static final String CLIENT = "concord.client.";

    /**
     * The open source of each application. Justification for static state: a framework creates a provider whenever it looks for
     * sources, which Helidon does twice, and an application needs one connection.
     */
    private static final Map<ClassLoader, ConcordConfigSource> OPEN = new HashMap<>();

    @Override
    public Iterable<ConfigSource> getConfigSources(ClassLoader application) {
        RegisteredConfig.abortCreation();
        if (Quarkus.isBuilding()) {
            return List.of();
        }
        var settings = LocalSources.settings(application);
        refuseUnknown(settings);
        return ConfigKey.PREFIX
                .in(settings)
                .map(prefix -> List.<ConfigSource>of(source(application, prefix, settings)))
                .orElse(List.of());
    }

    private static void refuseUnknown(Config settings) {
        for (var name : settings.getPropertyNames()) {
            if (name.startsWith(ConfigKey.PREFIX_OF_ALL) && !ConfigKey.contains(name)) {
                throw new IllegalArgumentException(name + " is not a setting; the settings are "
                        + Arrays.stream(ConfigKey.values()).map(ConfigKey::key).collect(Collectors.joining(", ")));
            }
        }
    }

    private static ConcordConfigSource source(ClassLoader application, String prefix, Config settings) {
        synchronized (OPEN) {
            return OPEN.computeIfAbsent(application, key -> open(key, prefix, settings));
        }
    }

    private static ConcordConfigSource open(ClassLoader application, String prefix, Config settings) {
        int ordinal = ordinal(settings);
        boolean isOptional = isOptional(settings);
        var config = StoredConfig.open(
                client(settings),
                prefix.endsWith("/") ? prefix : prefix + "/",
                ConfigKey.COPY.in(settings).map(Path::of),
                isOptional);
        try {
            var source = new ConcordConfigSource(
                    config,
                    new LocalSources(settings, ordinal),
                    new CachedNames(application, settings),
                    () -> forget(application));
            source.begin(isOptional);
            return source;
        } catch (RuntimeException e) {
            config.close();
            throw e;
        }
    }

    private static boolean isOptional(Config settings) {
        var text = ConfigKey.OPTIONAL.in(settings).orElseThrow();
        boolean isOptional = text.equalsIgnoreCase("true");
        if (!isOptional && !text.equalsIgnoreCase("false")) {
            throw new IllegalArgumentException(
                    ConfigKey.OPTIONAL.key() + " is '" + text + "'; it must be true or false");
        }
        return isOptional;
    }

    private static int ordinal(Config settings) {
        var text = ConfigKey.ORDINAL.in(settings).orElseThrow();
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(ConfigKey.ORDINAL.key() + " is '" + text + "'; it must be a number", e);
        }
    }

    private static void forget(ClassLoader application) {
        synchronized (OPEN) {
            OPEN.remove(application);
        }
    }

    private static ConcordBuilder client(Config settings) {
        var client = Concord.builder();
        clientSettings(settings, System.getenv().keySet()).forEach(client::setting);
        var key = ClientKey.ENDPOINTS.key();
        Optional.ofNullable(settings.getConfigValue(key).getValue())
                .flatMap(address -> ConfigVariables.storeOfTestInProfiles(
                        address,
                        StreamSupport.stream(settings.getConfigSources().spliterator(), false)
                                .map(source -> source::getValue)))
                .ifPresent(store -> client.setting(key, store));
        return client;
    }

    /**
     * Returns the settings of the client, without those that an environment variable has or overrides. The client reads variables
     * itself: it also knows short names such as {@code CONCORD_ENDPOINTS}, and frameworks turn {@code
     * CONCORD_CLIENT_TIMEOUT_MILLIS} into a property with another name than that of the setting.
     */
    static Map<String, String> clientSettings(Config settings, Set<String> variables) {
        var found = new HashMap<String, String>();
        for (var name : settings.getPropertyNames()) {
            // Reading a value expands its expressions, which can fail for an unrelated variable such as FOO='${FOO}:x'.
            if (!name.startsWith(CLIENT)) {
                continue;
            }
            var value = settings.getConfigValue(name);
            boolean isOverridden = ConfigVariables.override(name, value.getSourceOrdinal(), variables);
            if (value.getValue() != null && !isOverridden) {
                found.put(name, value.getValue());
            }
        }
        return found;
    }
}
