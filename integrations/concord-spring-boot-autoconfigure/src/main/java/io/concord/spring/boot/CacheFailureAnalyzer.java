package io.concord.spring.boot;

import io.concord.jcache.api.InvalidSettingsException;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.api.UnavailableException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;

/** Explains a start that failed because of a cache. Without the cache API, Boot ignores this class. */
final class CacheFailureAnalyzer implements FailureAnalyzer {
    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        return ClientFailureAnalyzer.first(failure, cause -> {
            if (cause instanceof InvalidSettingsException) {
                return ClientFailureAnalyzer.invalid(cause);
            }
            if (cause instanceof UnavailableException) {
                return ClientFailureAnalyzer.unavailable(
                        cause,
                        " To start without the cluster, use no cache during startup, or set"
                                + " concord.cache.defaults.on-unavailable=miss.");
            }
            return cause instanceof RefusedException refused
                    ? ClientFailureAnalyzer.refused(refused, refused.code())
                    : null;
        });
    }
}
