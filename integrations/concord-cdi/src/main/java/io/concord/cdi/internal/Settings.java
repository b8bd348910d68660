package io.concord.cdi.internal;

import io.concord.settings.ConfigVariables;
import java.util.Map;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigProviderResolver;
import org.jspecify.annotations.Nullable;

/** Reads MicroProfile Config, if the application has it. */
final class Settings {
    private Settings() {}

    static Map<String, String> ofClient() {
        var config = config();
        return config == null
                ? Map.of()
                : ConfigVariables.clientSettings(
                        config.getPropertyNames(),
                        name -> config.getConfigValue(name).getValue(),
                        name -> config.getConfigValue(name).getSourceOrdinal(),
                        StreamSupport.stream(config.getConfigSources().spliterator(), false)
                                .map(source -> source::getValue));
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
