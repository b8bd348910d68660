package io.concord.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.eclipse.microprofile.config.spi.ConfigSourceProvider;
import org.jspecify.annotations.Nullable;

/** The parts of its configuration that Quarkus does not offer through MicroProfile Config. Other frameworks lack these classes. */
final class Quarkus {
    private static final String LAUNCH_MODE = "io.quarkus.runtime.LaunchMode";
    private static final String YAML_LOADER = "io.smallrye.config.source.yaml.YamlConfigSourceLoader$";

    private Quarkus() {}

    /**
     * Returns whether Quarkus is building the application. It would record the present values in the application, and a build must
     * not need a cluster.
     */
    static boolean isBuilding() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().startsWith("io.quarkus.deployment.")));
    }

    /** Returns the sources for the application's own {@code application.yaml}, if it has {@code quarkus-config-yaml}. */
    static List<ConfigSource> yamlFiles(ClassLoader application) {
        var sources = new ArrayList<ConfigSource>();
        try {
            Class.forName(LAUNCH_MODE, false, application);
            for (var place : List.of("InFileSystem", "InClassPath")) {
                Class.forName(YAML_LOADER + place, true, application)
                        .asSubclass(ConfigSourceProvider.class)
                        .getConstructor()
                        .newInstance()
                        .getConfigSources(application)
                        .forEach(sources::add);
            }
            return sources;
        } catch (ReflectiveOperationException e) {
            return List.of();
        }
    }

    /**
     * Returns a source with the active profile: {@code quarkus.profile}, or else {@code prod}, {@code dev} or {@code test}. Without it,
     * settings such as {@code %prod.concord.client.endpoints} would have no effect.
     */
    static Optional<ConfigSource> profile(ClassLoader application, Config settings) {
        try {
            var modes = Class.forName(LAUNCH_MODE, true, application);
            var mode = modes.getMethod("current").invoke(null);
            var profile = (String) modes.getMethod("getDefaultProfile").invoke(mode);
            return Optional.of(new Profile(
                    settings.getOptionalValue("quarkus.profile", String.class).orElse(profile)));
        } catch (ReflectiveOperationException e) {
            return Optional.empty();
        }
    }

    private record Profile(String profile) implements ConfigSource {
        @Override
        public Set<String> getPropertyNames() {
            return Set.of(Config.PROFILE);
        }

        @Override
        public @Nullable String getValue(String name) {
            return name.equals(Config.PROFILE) ? profile : null;
        }

        @Override
        public String getName() {
            return "profile of Quarkus";
        }

        /** Every other source of the application overrides this one. */
        @Override
        public int getOrdinal() {
            return 0;
        }
    }
}
