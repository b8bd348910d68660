package io.concord.config;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/** The parts of its configuration that Quarkus does not offer through MicroProfile Config. Other frameworks lack these classes. */
final class Quarkus {
    private static final String LAUNCH_MODE = "io.quarkus.runtime.LaunchMode";

    /** The packages in which Quarkus builds an application or prepares its tests, each with a configuration of its own. */
    private static final List<String> BUILD =
            List.of("io.quarkus.deployment.", "io.quarkus.test.config.", "io.quarkus.test.junit.classloading.");

    private Quarkus() {}

    /**
     * Returns whether Quarkus is building the application. It would record the present values in the application, and a build must
     * not need a cluster.
     */
    static boolean isBuilding() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> BUILD.stream().anyMatch(frame.getClassName()::startsWith)));
    }

    /**
     * Returns the configuration of the first phase of the start, which lacks this source. Unlike the default sources, it has {@code
     * application.yaml}, the profile of a test, and the profile of the build.
     */
    static Optional<Config> earlyConfig(ClassLoader application) {
        try {
            Class.forName(LAUNCH_MODE, false, application);
            return RegisteredConfig.find(application);
        } catch (ClassNotFoundException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns a source with the active profile: {@code quarkus.profile}, or else {@code prod}, {@code dev} or {@code test}. It is for code
     * that runs outside the application and so has no {@link #earlyConfig}.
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
