package io.concord.server.service;

import io.concord.core.model.Author;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Takes a client's notices to the leader, and brings back its news. */
public interface NoticeForwarder {
    /** The forwarder of a log without a leader's memory. */
    NoticeForwarder NONE = (author, request, deadline) ->
            CompletableFuture.failedFuture(UnavailableException.notNow("this node relays no notices"));

    /** Completes with the leader's answer, on a thread that must not block. Fails with a {@link RequestFailure}, at the deadline at the latest. */
    CompletionStage<BatchOutcome> serve(Author author, BatchOperation.ToLeader request, Deadline deadline);
}
