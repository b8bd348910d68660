package io.concord.server.service;

import io.concord.core.model.Entry;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.batch.BatchOutcome;
import java.util.stream.Stream;

/**
 * Limits the size of the answer to a batch. The client must ask again for outcomes that do not fit. The first outcome always
 * fits, so that a client that asks again makes progress.
 */
final class AnswerBudget {
    private final long bytesMax;
    private long bytes;

    AnswerBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /** Takes this many bytes from the budget if they fit, or if nothing has been taken yet. */
    boolean admits(long size) {
        if (bytes > 0 && bytes + size > bytesMax) {
            return false;
        }
        bytes += size;
        return true;
    }

    Reply fitted(Reply reply, boolean isRead) {
        if (admits(sizeOf(reply.outcome()))) {
            return reply;
        }
        return Reply.first(
                isRead
                        ? readAgain()
                        : BatchOutcome.Failed.of(
                                ErrorCode.TIMEOUT,
                                "the answer to the batch has no room for this outcome; send the write again with the same request id"));
    }

    static Outcome readAgain() {
        return BatchOutcomes.failed(noRoom());
    }

    /** Returns the failure of an operation that was not carried out, because its outcome would not fit. */
    static RequestFailure noRoom() {
        return new RequestFailure(
                ErrorCode.UNAVAILABLE,
                "the answer to the batch has no room for this outcome; send the operation again in another batch");
    }

    private static long sizeOf(Outcome outcome) {
        if (outcome instanceof BatchOutcome.Changed changed) {
            return Stream.concat(changed.caches().stream(), Stream.of(changed.tags()))
                    .mapToLong(one -> (one.slots().size() + 1L) * (Integer.BYTES + Long.BYTES))
                    .sum();
        }
        return outcome instanceof BatchOutcome.KeyPage page
                ? page.keys().stream().mapToLong(key -> key.text().length()).sum()
                : outcome.returned().stream().mapToLong(AnswerBudget::sizeOf).sum();
    }

    static long sizeOf(Entry entry) {
        return (long) entry.key().text().length() + entry.value().size();
    }
}
