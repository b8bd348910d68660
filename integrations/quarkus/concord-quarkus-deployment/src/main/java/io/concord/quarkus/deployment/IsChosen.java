package io.concord.quarkus.deployment;

import io.concord.quarkus.runtime.ConcordRecorder;
import io.quarkus.cache.runtime.CacheBuildConfig;
import java.util.function.BooleanSupplier;

/** Tests whether any cache has the type {@code concord}. */
public final class IsChosen implements BooleanSupplier {
    private final CacheBuildConfig caches;

    public IsChosen(CacheBuildConfig caches) {
        this.caches = caches;
    }

    @Override
    public boolean getAsBoolean() {
        return caches.type().equals(ConcordRecorder.TYPE)
                || caches.cacheTypeByName().values().stream()
                        .anyMatch(cache -> cache.type().equals(ConcordRecorder.TYPE));
    }
}
