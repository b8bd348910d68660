package io.concord.server.service.cache;

import io.concord.core.protocol.batch.BatchOperation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Decides which client loads a missing entry. */
public interface Claims {
    /** Lets every client load. */
    Claims NONE = claim -> CompletableFuture.completedFuture(true);

    /** Completes with whether the client should load. Never fails: without a decision, a loader runs and a writer waits. */
    CompletionStage<Boolean> decide(BatchOperation.Claim claim);
}
