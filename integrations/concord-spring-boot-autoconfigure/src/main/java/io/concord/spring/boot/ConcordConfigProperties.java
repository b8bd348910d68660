package io.concord.spring.boot;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Settings of the configuration that 'spring.config.import=concord:' reads.
 *
 * @param copy Directory for the last copy, with which the application can start while the cluster is unavailable.
 */
@ConfigurationProperties(ConcordConfigProperties.PREFIX)
public record ConcordConfigProperties(@Nullable String copy) {
    static final String PREFIX = "concord.config";
}
