package io.concord.client.internal.history;

import io.concord.client.Codec;
import io.concord.client.Edit;
import io.concord.client.IndeterminateException;
import io.concord.client.UnavailableException;
import io.concord.client.internal.call.Calls;
import io.concord.client.internal.call.Waiting;
import io.concord.core.protocol.QueryParameters;
import io.concord.transport.Request;
import java.util.concurrent.CompletableFuture;

/** An edit as its request. The connection gives each commit a request id, which all attempts share. */
public record StoredEdit<V>(Calls calls, Codec<V> codec, Request request) implements Edit<V> {

    @Override
    public CompletableFuture<Preview<V>> dryRunAsync() {
        var json = new HistoryJson<>(calls.api(), codec);
        return calls.askNew(request.with(QueryParameters.DRY_RUN, true))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(ofDryRun(Waiting.causeOf(failure))))
                .thenApply(answer -> new Preview<>(
                        answer.get("revision").number(),
                        json.differences(answer).toList()));
    }

    /** The transport takes each POST for a write, but a dry run has certainly changed nothing. */
    private Throwable ofDryRun(Throwable failure) {
        return failure instanceof IndeterminateException
                ? new UnavailableException(
                        "the dry run of " + request.subject() + " got no answer; nothing was changed", failure)
                : failure;
    }

    @Override
    public CompletableFuture<Result> commitAsync() {
        return calls.askNew(request)
                .thenApply(answer -> new Result(
                        answer.get("revision").number(),
                        answer.get("created").number(),
                        answer.get("updated").number(),
                        answer.get("deleted").number(),
                        answer.get("unchanged").number()));
    }
}
