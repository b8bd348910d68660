package io.concord.server.raft.peers;

import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.WriterClaims;
import io.concord.server.service.cache.ClaimTable;
import io.concord.server.service.cache.Claims;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets the leader decide all claims, so that clients of different members agree on one loader. */
public final class ClaimExchange implements Claims {
    private static final long TIMEOUT_MILLIS = 500;

    private final ClaimTable table;
    private final PeerSender sender;
    private final Supplier<Optional<String>> otherLeader;
    private final Executor answers;
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, CompletableFuture<Boolean>> waiting = new ConcurrentHashMap<>();

    /**
     * Creates the exchange of one member.
     *
     * @param otherLeader returns the leader if that is another member
     * @param answers continues a request after the leader's decision
     */
    public ClaimExchange(
            ClaimTable table, PeerSender sender, Supplier<Optional<String>> otherLeader, Executor answers) {
        this.table = table;
        this.sender = sender;
        this.otherLeader = otherLeader;
        this.answers = answers;
    }

    @Override
    public CompletionStage<Boolean> decide(BatchOperation.Claim claim) {
        var leader = otherLeader.get();
        if (leader.isEmpty()) {
            return CompletableFuture.completedFuture(table.decide(claim));
        }
        boolean withoutAnswer = !WriterClaims.contains(claim);
        long id = ids.incrementAndGet();
        var answer = new CompletableFuture<Boolean>();
        waiting.put(id, answer);
        if (!sender.sendTo(leader.get(), new PeerMessage.Claim(id, claim))) {
            answer.complete(withoutAnswer);
        }
        return answer.completeOnTimeout(withoutAnswer, TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)
                .whenCompleteAsync((loads, failure) -> waiting.remove(id), answers);
    }

    /** Handles a question or an answer of another member, and ignores other messages. */
    public void received(PeerMessage message, Consumer<PeerMessage> reply) {
        if (message instanceof PeerMessage.Claim question) {
            reply.accept(new PeerMessage.Claimed(question.id(), table.decide(question.claim())));
        } else if (message instanceof PeerMessage.Claimed answer) {
            Optional.ofNullable(waiting.get(answer.id())).ifPresent(asked -> asked.complete(answer.loads()));
        }
    }
}
