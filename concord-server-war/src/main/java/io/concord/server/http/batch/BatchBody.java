package io.concord.server.http.batch;

import io.concord.core.format.FormatException;
import io.concord.core.model.Limits;
import io.concord.core.operation.Subscribe;
import io.concord.core.protocol.batch.BatchCodec;
import io.concord.core.protocol.batch.BatchRequest;
import io.concord.server.http.requests.BoundedBody;
import io.concord.server.service.BatchService;
import io.concord.server.service.Caller;
import io.concord.server.service.Deadline;
import io.concord.server.service.Fence;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.rate.Account;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Carries out an encoded batch, which arrived by HTTP or over a standing connection. */
record BatchBody(BatchService batches) {
    /** Name of this operation in the metrics. */
    static final String OPERATION = "execute";

    /** Has room for the renewal of a subscriber with the most caches and the longest names. */
    private static final int RESERVED_BYTES_MAX = Subscribe.NAMESPACES_MAX * (Limits.NAMESPACE_BYTES_MAX + 8);

    /** Returns the limit for the size of the bytes. */
    BoundedBody limit() {
        return new BoundedBody("batch", batches.limits().bytesMax(), "(concord.limits.batch-bytes-max)");
    }

    /**
     * Returns the encoded outcomes. Does not block.
     *
     * @param account is charged for each operation after the first
     * @param fence the lock that each write needs; empty for none
     * @throws RequestFailure immediately, if the bytes are not a valid batch
     */
    CompletionStage<byte[]> answer(
            Caller caller, Account account, byte[] bytes, Deadline deadline, Optional<Fence> fence) {
        return batches.execute(caller, charged(account, bytes), deadline, fence).thenApply(BatchCodec::encode);
    }

    /** Like {@link #answer}, for a standing connection. Its answers never block a thread. */
    CompletionStage<byte[]> answerFrame(
            Caller caller, Account account, byte[] bytes, Deadline deadline, boolean trustsClocks) {
        var batch = charged(account, bytes);
        return (trustsClocks
                        ? batches.executeUnderLease(caller, batch, deadline)
                        : batches.executeOnAnyThread(caller, batch, deadline))
                .thenApply(BatchCodec::encode);
    }

    private static BatchRequest charged(Account account, byte[] bytes) {
        var batch = decoded(bytes);
        account.chargeRequests(batch.operations().size() - 1L);
        return batch;
    }

    /** The body of a request, which is not read yet. */
    interface Unread {
        byte[] read() throws IOException;
    }

    /** See {@link BatchService#reserveOf}. Reads the body only if its caller and its length allow a reserve. */
    Optional<Object> reserveOf(Caller caller, long length, Unread body) {
        try {
            return length > 0 && length <= RESERVED_BYTES_MAX && batches.hasReserve(caller)
                    ? batches.reserveOf(caller, BatchCodec.decodeRequest(body.read()))
                    : Optional.empty();
        } catch (FormatException | IOException refusedForItsRate) {
            return Optional.empty();
        }
    }

    private static BatchRequest decoded(byte[] bytes) {
        try {
            return BatchCodec.decodeRequest(bytes);
        } catch (FormatException e) {
            throw RequestFailure.invalid(String.valueOf(e.getMessage()));
        }
    }
}
