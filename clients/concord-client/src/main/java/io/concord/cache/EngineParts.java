package io.concord.cache;

import io.concord.cache.local.LocalBackend;
import io.concord.cache.operation.ClusterBackend;
import io.concord.jcache.api.CachedResults;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a {@link CachedResults}, for an adapter within the client.
 *
 * @param local null if the values are shared
 */
public record EngineParts(ClusterBackend cluster, @Nullable LocalBackend local, WriteOrder state) {

    interface Source {
        EngineParts parts();
    }

    public static EngineParts of(CachedResults results) {
        return ((Source) results).parts();
    }
}
