package io.concord.core.protocol.batch;

import io.concord.core.model.Limits;
import io.concord.core.operation.Reply;
import java.util.List;

/**
 * The replies to the operations of a request, in their order.
 *
 * @param timeMillis the cluster's time as the answering node knows it. A new write must carry it so that the store does not take
 *     the write for a forgotten one. Deadlines of {@link io.concord.core.model.Lifetime} refer to it
 * @param stamp the number of the last invalidation in any cache, for a later fill; 0 if it was not requested
 */
public record BatchResponse(long timeMillis, List<Reply> replies, long stamp) {
    public BatchResponse {
        Limits.requireTime(timeMillis);
        replies = List.copyOf(replies);
        BatchRequest.requireSize(replies);
    }
}
