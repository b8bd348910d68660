package io.concord.cache.near;

import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOutcome.Found;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.transport.Handling;
import io.concord.transport.StoreConnection;
import java.util.concurrent.CompletionStage;

/** Reads entries of one namespace from the cluster, linearizably. */
record ClusterReader(StoreConnection connection, Namespace namespace) {

    CompletionStage<Found> read(Key key, Handling handling) {
        return connection
                .read(new BatchOperation.Get(new EntryName(namespace, key), false), handling)
                .thenApply(reply -> (Found) reply.outcome());
    }

    /** Returns the current entry. If the revision is still the known one, the cluster does not send the value again. */
    CompletionStage<Found> readIfChanged(Key key, long knownRevision, Found known, Handling handling) {
        return connection
                .read(new BatchOperation.GetIfChanged(new EntryName(namespace, key), knownRevision), handling)
                .thenApply(reply -> reply.outcome() instanceof BatchOutcome.Unchanged unchanged
                        ? new Found(unchanged.revision(), known.entry())
                        : (Found) reply.outcome());
    }
}
