package io.concord.spring.boot;

import io.concord.client.config.ConfigUnavailableException;
import io.concord.spring.boot.internal.config.InvalidConfigException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains a failed start if the configuration could not be read. */
final class ConfigFailureAnalyzer extends AbstractFailureAnalyzer<Throwable> {
    private static final String WHERE = "In spring.config.import=concord: ";

    @Override
    protected @Nullable FailureAnalysis analyze(Throwable rootFailure, Throwable cause) {
        var invalid = findCause(rootFailure, InvalidConfigException.class);
        if (invalid != null) {
            return new FailureAnalysis(WHERE + invalid.getMessage(), "Correct or delete the entry.", invalid);
        }
        var unavailable = findCause(rootFailure, ConfigUnavailableException.class);
        if (unavailable == null) {
            return null;
        }
        return new FailureAnalysis(
                WHERE + unavailable.getMessage(),
                "Start the cluster, or correct concord.client.endpoints and the token. To start during an outage, set"
                        + " concord.config.copy to a directory for the last copy. To start without the entries, import"
                        + " optional:concord:",
                unavailable);
    }
}
