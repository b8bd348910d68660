package io.concord.cache;

import io.concord.cache.local.LocalEntries;
import io.concord.cache.operation.ClusterEntries;
import io.concord.jcache.api.CachedResults;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a {@link CachedResults}, for an adapter within the client.
 *
 * @param local null if the values are shared
 */
public record ResultParts(ClusterEntries cluster, @Nullable LocalEntries local, ResultState state) {

    interface Source {
        ResultParts parts();
    }

    public static ResultParts of(CachedResults results) {
        return ((Source) results).parts();
    }
}
