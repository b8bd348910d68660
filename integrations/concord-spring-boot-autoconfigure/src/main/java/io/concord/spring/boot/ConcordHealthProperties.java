package io.concord.spring.boot;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Settings of the health check.
 *
 * @param timeout Time that a health check waits for the cluster to answer.
 */
@ConfigurationProperties(ConcordHealthProperties.PREFIX)
public record ConcordHealthProperties(@DefaultValue("2s") Duration timeout) {
    static final String PREFIX = "concord.health";

    public ConcordHealthProperties {
        if (timeout.toMillis() <= 0) {
            throw new InvalidConfigurationPropertyValueException(
                    PREFIX + ".timeout", timeout, "it must be at least 1 ms");
        }
    }
}
