package io.concord.core.command;

import io.concord.core.operation.Outcome;
import io.concord.core.operation.Reply;
import java.util.List;

/** The outcome of a {@link Command.Batch}: the replies to its writes, in their order. */
public record Batched(long revision, List<Reply> replies) implements Outcome {
    public Batched {
        replies = List.copyOf(replies);
    }
}
