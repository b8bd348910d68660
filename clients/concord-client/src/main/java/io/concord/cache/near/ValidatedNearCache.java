package io.concord.cache.near;

import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOutcome.Found;
import io.concord.transport.Handling;
import io.concord.transport.StoreConnection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps entries with their revision. At each read, asks the cluster whether that is still the current revision.
 *
 * <p>A cluster never reuses a revision, so such a read is linearizable. It saves bytes, but no round trip.
 */
final class ValidatedNearCache implements NearCache {
    private final ClusterReader reader;
    private final NearEntries entries;
    private final AtomicInteger forgottenClusters = new AtomicInteger();
    private volatile boolean closed;

    ValidatedNearCache(StoreConnection connection, Namespace namespace, NearEntries entries) {
        this.reader = new ClusterReader(connection, namespace);
        this.entries = entries;
    }

    @Override
    public CompletionStage<Found> read(Key key, Handling handling) {
        var ticket = entries.begin(key);
        return readFromCluster(key, handling).whenComplete((found, failure) -> {
            if (failure != null || closed) {
                entries.drop(ticket);
            } else if (found.entry().isEmpty()) {
                entries.drop(ticket);
                entries.invalidate(key);
            } else {
                entries.keep(ticket, found);
            }
        });
    }

    @Override
    public void invalidate(Key key) {
        entries.invalidate(key);
    }

    @Override
    public void invalidateAll() {
        entries.clear();
    }

    @Override
    public void forgetCluster() {
        entries.clear();
        forgottenClusters.incrementAndGet();
    }

    @Override
    public void close() {
        closed = true;
        entries.clear();
    }

    /** Reads again if a new cluster may have compared the revision: it can have the same one for another value. */
    private CompletionStage<Found> readFromCluster(Key key, Handling handling) {
        int forgotten = forgottenClusters.get();
        var known = entries.get(key);
        return known.isEmpty()
                ? reader.read(key, handling)
                : reader.readIfChanged(key, known.get().entry().orElseThrow().revision(), known.get(), handling)
                        .thenCompose(found -> forgotten == forgottenClusters.get()
                                ? CompletableFuture.completedStage(found)
                                : reader.read(key, handling));
    }
}
