package io.concord.server.raft.peers;

import io.concord.core.model.Author;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.server.service.Deadline;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Forwards the requests that only the leader answers. Thread-safe. */
public final class RelayExchange {
    /** Lets the leader's answer to a request that has timed out arrive before the deadline. */
    private static final long WAY_BACK_MILLIS = 50;

    private final PeerSender sender;
    private final Executor answers;

    /** An answer for this member's last life must match no request. */
    private final AtomicLong ids = new AtomicLong(ThreadLocalRandom.current().nextLong());

    private final Map<Long, CompletableFuture<Optional<BatchOutcome>>> waiting = new ConcurrentHashMap<>();

    /** The executor continues a request after the leader's answer. */
    public RelayExchange(PeerSender sender, Executor answers) {
        this.sender = sender;
        this.answers = answers;
    }

    /** Completes with the answer; empty if the member does not lead, or does not answer in time. */
    public CompletionStage<Optional<BatchOutcome>> forward(
            String leader, Author author, BatchOperation.ToLeader request, Deadline deadline) {
        long id = ids.incrementAndGet();
        long millis = deadline.remainingMillis();
        var answer = new CompletableFuture<Optional<BatchOutcome>>();
        waiting.put(id, answer);
        if (!sender.sendTo(leader, new PeerMessage.Forward(id, author, millis - WAY_BACK_MILLIS, request))) {
            answer.complete(Optional.empty());
        }
        return answer.completeOnTimeout(Optional.empty(), millis, TimeUnit.MILLISECONDS)
                .whenCompleteAsync((outcome, failure) -> waiting.remove(id), answers);
    }

    public void received(PeerMessage.Forwarded answer) {
        Optional.ofNullable(waiting.get(answer.id())).ifPresent(asked -> asked.complete(answer.outcome()));
    }

    /** Gives up the requests that wait for a former leader. */
    public void abandon() {
        waiting.values().forEach(asked -> asked.complete(Optional.empty()));
    }
}
