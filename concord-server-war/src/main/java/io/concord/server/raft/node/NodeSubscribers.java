package io.concord.server.raft.node;

import io.concord.core.command.Command;
import io.concord.core.model.Author;
import io.concord.core.model.Escaped;
import io.concord.core.protocol.client.ClientInstance;
import io.concord.core.state.Dismissals;
import io.concord.core.state.Subscriber;
import io.concord.server.raft.member.RaftMember;
import io.concord.server.raft.peers.PeerMessage;
import io.concord.server.raft.requests.RaftLog;
import io.concord.server.service.Confirmations;
import io.concord.server.service.Confirmations.Confirmation;
import io.concord.server.service.Deadline;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Does a member's work for local caches: it shares confirmations, notices late subscribers, and as the leader dismisses them. */
public final class NodeSubscribers {
    private static final System.Logger LOG = System.getLogger(NodeSubscribers.class.getName());
    private static final Duration TIMEOUT = Duration.ofSeconds(1);
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RaftMember member;
    private final RaftLog log;
    private final NodeNotices notices;
    private final Clock clock;
    private final Confirmations confirmations;
    private final AtomicBoolean isDismissing = new AtomicBoolean();
    private final AtomicBoolean isSharing = new AtomicBoolean();

    private volatile Map<Long, Long> lagsMillis = Map.of();
    private volatile long stamp;

    // Guarded by this.
    private final SubscriberDelays delays = new SubscriberDelays(System.nanoTime());
    private long pulsedNanos = System.nanoTime();
    private Dismissals dismissals = new Dismissals();
    private long ledTerm;
    private long loggedUntilMillis;
    private boolean logsDelays;

    NodeSubscribers(RaftMember member, RaftLog log, NodeNotices notices, Clock clock, Executor answers) {
        this.notices = notices;
        this.member = member;
        this.log = log;
        this.clock = clock;
        this.confirmations = new Confirmations(
                log, answers, one -> member.peers().sendToOthers(new PeerMessage.Confirmed(List.of(one))));
        log.onApplied(this::applied);
    }

    public Confirmations confirmations() {
        return confirmations;
    }

    /** Returns the last subscribers that were suspended and have kept a writer waiting. */
    public synchronized List<Subscriber> delaysWithin(Duration time) {
        return delays.since(System.nanoTime() - time.toNanos());
    }

    /** Returns how long writers usually wait for a subscriber, by its id. */
    Map<Long, Long> lagsMillis() {
        return member.status().leads() ? notices.lagsMillis() : lagsMillis;
    }

    void lagged(Map<Long, Long> millis) {
        lagsMillis = millis;
    }

    /** Keeps a writer that has vanished in one test from clearing the caches of a later test. */
    public void forgetAbsences() {
        notices.forgetAbsences();
    }

    /** Lets this node, while it leads, log each client that delays writers. */
    public synchronized void logDelays() {
        logsDelays = true;
    }

    private void logDelay(String client, Author author) {
        if (logsDelays && member.status().leads()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    "writers waited for the cache of the client '" + Escaped.text(ClientInstance.nameOf(client))
                            + "' of '" + author + "'; it has died, paused or lost its network");
        }
    }

    /** Runs the timers of all subscribers. Called periodically. */
    synchronized void pulse() {
        var status = member.status();
        if (status.leads() && status.term() != ledTerm) {
            ledTerm = status.term();
            dismissals = new Dismissals();
        }
        confirmations.setLeads(status.leads());
        notices.pulse();
        var view = log.localView();
        var due = dismissals.next(
                view,
                id -> notices.withNotices(id, confirmations.heardOf(id)),
                TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                clock.millis());
        long now = System.nanoTime();
        if (!view.subscriptions().isEmpty()
                && (status.leader() == null || notices.isRecovering() || now - pulsedNanos > PAUSE_NANOS)) {
            delays.outage(pulsedNanos, now);
        }
        pulsedNanos = now;
        noteLate(view.subscriptions().all());
        for (var delay : view.loans().delaysSince(loggedUntilMillis)) {
            loggedUntilMillis = delay.endMillis();
            logDelay(delay.client(), delay.author());
        }
        if (status.leads()) {
            due.ifPresent(dismiss -> append(notices.withReadersMarked(dismiss), isDismissing));
            view.subscriptions()
                    .dueShare(id -> confirmations.heardOf(id).stamp())
                    .ifPresent(confirmed -> append(new Command.Share(clock.millis(), confirmed), isSharing));
        }
    }

    private void append(Command command, AtomicBoolean isUnderWay) {
        if (isUnderWay.compareAndSet(false, true)) {
            log.appendOwn(command, Deadline.in(TIMEOUT)).whenComplete((reply, failure) -> isUnderWay.set(false));
        }
    }

    /** Records a subscriber that has delayed a notice. Only the leader sees that. */
    synchronized void delayed(long id) {
        delays.addSuspended(id, System.nanoTime());
    }

    /** As the leader, repeats all confirmations for members that cannot reach each other. Called periodically. */
    void repeat() {
        confirmations.prune();
        var certain = takeCertainDelays();
        if (member.status().leads()) {
            certain.forEach(id -> member.peers().sendToOthers(new PeerMessage.Delayed(id)));
            var lags = notices.lagsMillis();
            if (!lags.equals(lagsMillis)) {
                lagsMillis = lags;
                member.peers().sendToOthers(new PeerMessage.Lags(lags));
            }
        }
        var all = log.localView().subscriptions().all().stream()
                .map(one -> new Confirmation(
                        one.id(), confirmations.heardOf(one.id()).stamp()))
                .toList();
        if (member.status().leads() && !all.isEmpty()) {
            member.peers().sendToOthers(new PeerMessage.Confirmed(all));
        }
    }

    private synchronized List<Long> takeCertainDelays() {
        return delays.takeCertain(System.nanoTime());
    }

    private void noteLate(List<Subscriber> subscribers) {
        var late = new HashSet<Long>();
        for (var subscriber : subscribers) {
            if (subscriber.suspended()) {
                delays.noteSuspended(subscriber);
            }
            if (dismissals.owingMillis(subscriber.id()) >= Confirmations.BATCH_WAIT_MILLIS) {
                late.add(subscriber.id());
                if (subscriber.suspended() && delays.add(subscriber, System.nanoTime())) {
                    logDelay(subscriber.client(), subscriber.author());
                }
            }
        }
        confirmations.setLate(late);
    }

    /** A writer waits for subscribers on the followers, so those must learn of an invalidation at once. */
    private void applied() {
        var view = log.localView();
        if (view.stamp() != stamp
                && !view.subscriptions().isEmpty()
                && member.status().leads()) {
            stamp = view.stamp();
            member.reportCommits();
        }
    }
}
