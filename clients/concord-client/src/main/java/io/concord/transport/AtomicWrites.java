package io.concord.transport;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Writes that share one lane, and so one request. All writes of a request are one entry of the cluster's log. */
final class AtomicWrites {
    final List<PendingOperation> operations = new ArrayList<>();

    PendingOperation[] close() {
        operations.forEach(pending -> pending.joinLaneOf(this));
        return operations.toArray(PendingOperation[]::new);
    }

    /** Completes when all have ended. The cluster delays the write of a lent entry, and a limit can split the request. */
    CompletionStage<Boolean> wereOneCommit() {
        return CompletableFuture.allOf(
                        operations.stream().map(PendingOperation::stage).toArray(CompletableFuture<?>[]::new))
                .handle((done, failure) -> operations.stream()
                                .map(PendingOperation::appliedBy)
                                .filter(Objects::nonNull)
                                .distinct()
                                .count()
                        <= 1);
    }
}
