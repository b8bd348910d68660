package io.concord.jcache.local;

import io.concord.jcache.api.CachedResults;
import io.concord.jcache.operation.ResultEntries;
import io.concord.jcache.result.ResultState;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a {@link CachedResults}, for an adapter within the client.
 *
 * @param local null if the values are shared
 */
public record ResultParts(ResultEntries shared, @Nullable LocalEntries local, ResultState state) {
    /** Implemented by the client's {@link CachedResults}. */
    public interface Source {
        ResultParts parts();
    }

    public static ResultParts of(CachedResults results) {
        return ((Source) results).parts();
    }
}
