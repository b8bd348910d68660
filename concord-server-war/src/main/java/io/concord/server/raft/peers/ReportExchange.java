package io.concord.server.raft.peers;

import io.concord.server.service.PeerReports;
import io.concord.server.service.SelfReport;
import java.lang.System.Logger.Level;
import java.time.Duration;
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
import org.jspecify.annotations.Nullable;

/** Asks other members for their {@link SelfReport} over the channel that consensus uses, and answers their questions. */
public final class ReportExchange implements PeerReports {
    private static final System.Logger LOG = System.getLogger(ReportExchange.class.getName());

    private final PeerSender sender;
    private final Executor completions;
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, CompletableFuture<Optional<SelfReport>>> waiting = new ConcurrentHashMap<>();
    private volatile @Nullable Supplier<CompletionStage<SelfReport>> own;

    /** @param completions sends questions, and begins the answers */
    public ReportExchange(PeerSender sender, Executor completions) {
        this.sender = sender;
        this.completions = completions;
    }

    @Override
    public void answerWith(Supplier<CompletionStage<SelfReport>> own) {
        this.own = own;
    }

    @Override
    public CompletionStage<Optional<SelfReport>> ask(String member, Duration timeout) {
        long id = ids.incrementAndGet();
        var answer = new CompletableFuture<Optional<SelfReport>>();
        waiting.put(id, answer);
        completions.execute(() -> {
            if (!sender.sendTo(member, new PeerMessage.Examine(id))) {
                answer.complete(Optional.empty());
            }
        });
        return answer.completeOnTimeout(Optional.empty(), timeout.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((report, failure) -> waiting.remove(id));
    }

    /** Answers the question of another member. */
    public void onExamine(PeerMessage.Examine question, Consumer<PeerMessage> reply) {
        var source = own;
        if (source != null) {
            completions.execute(() -> source.get().whenComplete((report, failure) -> {
                if (failure == null) {
                    reply.accept(new PeerMessage.Examined(question.id(), report));
                } else {
                    LOG.log(Level.DEBUG, "this node has no report for a checkup", failure);
                }
            }));
        }
    }

    /** Handles an answer. One that comes too late is dropped. */
    public void onExamined(PeerMessage.Examined answer) {
        var asked = waiting.get(answer.id());
        if (asked != null) {
            asked.complete(Optional.of(answer.report()));
        }
    }
}
