package io.concord.cdi.internal;

import io.concord.settings.ClientKey;
import io.concord.settings.ConfigVariables;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.jspecify.annotations.Nullable;

/** Reads MicroProfile Config, if the application has it. */
final class Settings {
    private Settings() {}

    static Map<String, String> ofClient() {
        var settings = new HashMap<String, String>();
        var config = config();
        if (config != null) {
            for (var name : config.getPropertyNames()) {
                var value = name.startsWith("concord.client.") ? config.getConfigValue(name) : null;
                if (value != null
                        && value.getValue() != null
                        && !ConfigVariables.override(
                                name, value.getSourceOrdinal(), System.getenv().keySet())) {
                    settings.put(name, value.getValue());
                }
            }
            var key = ClientKey.ENDPOINTS.key();
            Optional.ofNullable(config.getConfigValue(key).getValue())
                    .flatMap(address -> ConfigVariables.storeOfTestInProfiles(
                            address,
                            StreamSupport.stream(config.getConfigSources().spliterator(), false)
                                    .map(source -> source::getValue)))
                    .ifPresent(store -> settings.put(key, store));
        }
        return settings;
    }

    static boolean disableHealth() {
        var config = config();
        return config != null
                && config.getOptionalValue("mp.health.disable-default-procedures", Boolean.class)
                        .orElse(false);
    }

    private static @Nullable Config config() {
        if (!OptionalApi.CONFIG.isPresent()) {
            return null;
        }
        try {
            ConfigProviderResolver.instance();
        } catch (IllegalStateException noImplementation) {
            return null;
        }
        return ConfigProvider.getConfig();
    }
}
