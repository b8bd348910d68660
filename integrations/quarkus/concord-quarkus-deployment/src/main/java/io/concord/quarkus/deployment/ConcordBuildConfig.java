package io.concord.quarkus.deployment;

import io.quarkus.runtime.annotations.ConfigRoot;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import io.smallrye.config.WithName;

/** The settings of the extension. Those of the client begin with {@code concord.client}. */
@ConfigRoot
@ConfigMapping(prefix = "quarkus.concord")
public interface ConcordBuildConfig {
    /** Whether the application has the readiness check {@code concord}. */
    @WithName("health.enabled")
    @WithDefault("true")
    boolean healthEnabled();

    /** Whether dev mode and tests start an embedded server, if no cluster is configured. */
    @WithName("devservices.enabled")
    @WithDefault("true")
    boolean devServicesEnabled();

    /** The port of the embedded server. 0 chooses a free one. */
    @WithName("devservices.port")
    @WithDefault("0")
    int devServicesPort();
}
