package io.concord.config;

import java.lang.System.Logger.Level;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Finds the configuration that an application has already. The standard can only find or create it. A created one would keep the
 * application from registering its own, and could open a closed source again.
 */
final class RegisteredConfig {
    private static final System.Logger LOG = System.getLogger(RegisteredConfig.class.getName());

    private RegisteredConfig() {}

    /** Returns the configuration. Waits while another thread builds it, so the caller must hold no lock. */
    static Optional<Config> find(ClassLoader application) {
        try {
            return Optional.of(ConfigProvider.getConfig(application));
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "the application has registered no Config", e);
            return Optional.empty();
        }
    }

    /** Throws if {@link #find} is about to create a configuration. The provider of the source calls this. */
    static void abortCreation() {
        if (StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("find")
                        && frame.getClassName().equals(RegisteredConfig.class.getName())))) {
            throw new IllegalStateException("the search for a Config creates none");
        }
    }
}
