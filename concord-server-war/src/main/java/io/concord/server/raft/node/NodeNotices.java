package io.concord.server.raft.node;

import io.concord.core.format.FormatLevel;
import io.concord.core.model.Author;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.batch.BatchOperation.Listen;
import io.concord.core.protocol.batch.BatchOperation.Notify;
import io.concord.core.protocol.batch.BatchOperation.ToLeader;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.core.relay.NoticeBoard;
import io.concord.core.state.Dismissals;
import io.concord.server.raft.member.RaftMember;
import io.concord.server.raft.peers.PeerMessage;
import io.concord.server.raft.peers.RelayExchange;
import io.concord.server.service.Deadline;
import io.concord.server.service.IndeterminateException;
import io.concord.server.service.NoticeForwarder;
import io.concord.server.service.ReplicatedLog;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.UnavailableException;
import io.concord.server.service.Waits;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Serves the requests for notices: as the leader from its {@link NoticeBoard}, and otherwise by forwarding them. Thread-safe. */
final class NodeNotices implements NoticeForwarder {
    private static final CompletionStage<Optional<BatchOutcome>> NO_LEADER =
            CompletableFuture.completedFuture(Optional.empty());

    /** How long a renewal waits for the end of a recovery. A client gives up a renewal after 700 ms. */
    private static final long RECOVERY_WAIT_MILLIS = 300;

    private static final long RETRY_MILLIS = 10;

    private final RaftMember member;
    private final ReplicatedLog log;
    private final RelayExchange exchange;
    private final Waits readers;
    private final Waits writers;
    private volatile @Nullable NoticeBoard board;
    private long stamp;

    NodeNotices(RaftMember member, ReplicatedLog log, Executor answers) {
        this.member = member;
        this.log = log;
        this.exchange = new RelayExchange(member.peers(), answers);
        this.readers = new Waits(log, answers);
        this.writers = new Waits(log, answers);
        log.onApplied(this::follow);
        log.onStopped(exchange::abandon);
        member.onLeadershipChange(status -> {
            follow();
            exchange.abandon();
        });
    }

    /** Runs on the consensus thread, where the status and the view belong together. */
    private void follow() {
        var status = member.status();
        var view = log.localView();
        var before = board;
        if (!status.leads() || !status.confirmed() || status.formatLevel() < FormatLevel.FIFTH) {
            board = null;
        } else if (before == null || before.term() != status.term()) {
            board = new NoticeBoard(status.term(), view.subscriptions(), nowMillis());
        } else {
            before.advance(view.subscriptions());
        }
        if (board != before || view.stamp() != stamp) {
            stamp = view.stamp();
            readers.check();
        }
        writers.check();
    }

    /** Called periodically. */
    void pulse() {
        var led = board;
        if (led != null) {
            led.pulse(nowMillis());
            readers.check();
        }
    }

    boolean isRecovering() {
        var led = board;
        return led != null && led.isRecovering();
    }

    /** See {@link NoticeBoard#lagsMillis}. Empty unless this member leads. */
    Map<Long, Long> lagsMillis() {
        var led = board;
        return led == null ? Map.of() : led.lagsMillis(nowMillis());
    }

    /** See {@link NoticeBoard#withNotices}. */
    Dismissals.Heard withNotices(long subscriber, Dismissals.Heard heard) {
        var led = board;
        return led == null ? heard : led.withNotices(subscriber, heard);
    }

    @Override
    public CompletionStage<BatchOutcome> serve(Author author, ToLeader request, Deadline deadline) {
        var status = member.status();
        var leader = status.leader();
        var attempt = status.leads() || leader == null || status.formatLevel() < FormatLevel.FIFTH
                ? lead(author, request, deadline)
                : exchange.forward(leader, author, request, deadline);
        return attempt.thenCompose(answer -> answer.isPresent()
                ? CompletableFuture.completedFuture(answer.get())
                : whenLed(deadline).thenCompose(led -> serve(author, request, deadline)));
    }

    private CompletionStage<?> whenLed(Deadline deadline) {
        if (deadline.hasPassed()) {
            throw UnavailableException.notNow("the leader has not answered in time");
        }
        return new CompletableFuture<Deadline>()
                .completeOnTimeout(deadline, RETRY_MILLIS, TimeUnit.MILLISECONDS)
                .thenCompose(log::linearizableView)
                .thenRun(() -> {
                    if (member.status().formatLevel() < FormatLevel.FIFTH) {
                        throw new RequestFailure(
                                ErrorCode.UPGRADE_UNFINISHED,
                                "notices need format level 5; upgrade all members, then run 'concord upgrade finish'");
                    }
                });
    }

    void received(PeerMessage message, Consumer<PeerMessage> reply) {
        if (message instanceof PeerMessage.Forward forward) {
            var deadline = Deadline.in(Duration.ofMillis(forward.timeoutMillis()));
            NO_LEADER
                    .thenCompose(none -> lead(forward.author(), forward.request(), deadline))
                    .exceptionally(failure -> RequestFailure.causeOf(failure) instanceof RequestFailure known
                            ? Optional.of(BatchOutcome.Failed.of(known.code(), String.valueOf(known.getMessage())))
                            : Optional.empty())
                    .thenAccept(answer -> reply.accept(new PeerMessage.Forwarded(forward.id(), answer)));
        } else if (message instanceof PeerMessage.Forwarded answer) {
            exchange.received(answer);
        }
    }

    /** Completes with the answer; empty if this member does not lead until then. */
    private CompletionStage<Optional<BatchOutcome>> lead(Author author, ToLeader request, Deadline deadline) {
        var led = board;
        if (led == null) {
            return NO_LEADER;
        }
        var listen = request.listen();
        if (led.heard(listen, author, nowMillis())) {
            readers.check();
        }
        writers.checkHere();
        CompletionStage<Boolean> leads;
        if (request instanceof Notify notify) {
            leads = post(led, author, notify, deadline);
        } else if (listen.renews()) {
            leads = renew(led, listen, deadline);
        } else {
            readers.requireRoom("a notice");
            leads = readers.until(
                            () -> board != led
                                    || led.hasChanges(listen, log.localView().subscriptions()),
                            deadline.remainingMillis() / 2)
                    .thenApply(hasChanges -> true);
        }
        return leads.thenApply(still -> still && board == led
                ? Optional.of(led.answer(listen, author, log.localView().subscriptions()))
                : Optional.empty());
    }

    private CompletionStage<Boolean> post(NoticeBoard led, Author author, Notify request, Deadline deadline) {
        if (request.term() != led.term()) {
            return CompletableFuture.completedFuture(true);
        }
        var posted = led.post(request, author, nowMillis());
        readers.checkHere();
        var awaited = posted.orElseThrow(
                () -> UnavailableException.overloaded("the leader has too many open announcements; retry soon"));
        return writers.until(() -> board != led || led.isConfirmed(awaited), deadline.remainingMillis())
                .thenApply(ended -> {
                    if (!ended) {
                        throw new IndeterminateException(BatchOutcome.Failed.UNCONFIRMED + "; send the notice again");
                    }
                    return true;
                });
    }

    /** The barrier also succeeds on a follower, so the term counts only if this member still leads in it afterwards. */
    private CompletionStage<Boolean> renew(NoticeBoard led, Listen request, Deadline deadline) {
        return log.linearizableView(deadline).thenCompose(view -> {
            var status = member.status();
            if (!status.leads() || status.term() != led.term()) {
                return CompletableFuture.completedFuture(false);
            }
            led.served(nowMillis());
            return readers.until(
                            () -> board != led || !led.awaitsOthers(request),
                            Math.min(RECOVERY_WAIT_MILLIS, deadline.remainingMillis() / 2))
                    .thenApply(isOver -> true);
        });
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
