package io.concord.cache.near;

import io.concord.core.model.Key;
import io.concord.core.operation.DataOutcome.Found;
import io.concord.transport.Handling;
import java.util.concurrent.CompletionStage;

/** Reads every entry from the cluster, and keeps nothing. */
record DirectReads(ClusterReader reader) implements NearCache {
    @Override
    public CompletionStage<Found> read(Key key, Handling handling) {
        return reader.read(key, handling);
    }

    @Override
    public boolean isOff() {
        return true;
    }

    @Override
    public void invalidate(Key key) {
        // Nothing is kept.
    }

    @Override
    public void invalidateAll() {
        // Nothing is kept.
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
