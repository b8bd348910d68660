package io.concord.cache.local;

import io.concord.cache.local.SubscriberState.Sent;
import io.concord.core.operation.Notice;
import io.concord.core.operation.Outcome;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.jcache.api.IndeterminateException;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.api.UnavailableException;
import io.concord.spi.Failures;
import io.concord.transport.runtime.Timer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Takes notices to the leader, and resends them until it has confirmed them. A notice goes only to a leader that is known to have led
 * after the notice was made, by a lease or by a {@link CatchUp}. So a deposed leader cannot swallow one. Thread-safe.
 */
final class Outbox {
    /** The term of a notice that the cluster does not take, so that its evictions need the log. */
    static final long REFUSED = 0;

    /** Leaves room on a standing connection. */
    private static final int UNDER_WAY_MAX = 32;

    /** Notices share the next request while the last one is under way, but wait no longer than this for it. */
    private static final long GATHER_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final int NOTICES_MAX = 1_000;
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long END_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** A notice on its way. */
    static final class PendingNotice {
        /** Completes with the term of the leader that has confirmed it, or with {@link #REFUSED}. Fails at the timeout. */
        final CompletableFuture<Long> confirmed = new CompletableFuture<>();

        private final Notice notice;
        private final Collection<LocalCache> caches;
        private final boolean awaits;
        private volatile long term;
        private volatile boolean isUnderWay;
        private volatile @Nullable Throwable failure;

        /** @param awaits see {@link BatchOperation.Notify#awaits} */
        PendingNotice(Notice notice, Collection<LocalCache> caches, boolean awaits) {
            this.awaits = awaits;
            this.notice = notice;
            this.caches = caches;
        }
    }

    /** @param ends the times at which the announcements expire, by their numbers */
    private record Request(
            long term, List<PendingNotice> pendingNotices, Map<Long, Long> ends, CompletableFuture<Outcome> answer) {}

    private final Subscriber subscriber;
    private final CatchUp catchUp;
    private final Timer timer;
    private final Set<PendingNotice> open = ConcurrentHashMap.newKeySet();

    // Guarded by this.
    private final Deque<PendingNotice> ready = new ArrayDeque<>();
    private final List<Request> underWay = new ArrayList<>();
    private Map<Long, Long> ends = new LinkedHashMap<>();
    private long endsDueNanos;
    private @Nullable Request last;
    private long lastNanos;
    private boolean hasAlarm;

    Outbox(Subscriber subscriber, CatchUp catchUp, Timer timer) {
        this.subscriber = subscriber;
        this.catchUp = catchUp;
        this.timer = timer;
    }

    /** Starts the timeout of a notice that is sent later. */
    void admit(PendingNotice pending) {
        open.add(pending);
        var timeout = timer.after(
                subscriber.connection.timeout().toNanos(),
                () -> pending.confirmed.completeExceptionally(late(pending)));
        pending.confirmed.whenComplete((term, failure) -> {
            timeout.run();
            open.remove(pending);
        });
    }

    private RuntimeException late(PendingNotice pending) {
        var text = "the eviction in '" + pending.caches.iterator().next().namespace()
                + "' was not confirmed: the timeout of "
                + subscriber.connection.timeout().toMillis() + " ms has expired";
        return pending.isUnderWay
                ? new IndeterminateException(text, pending.failure)
                : new UnavailableException(text, pending.failure);
    }

    void send(PendingNotice pending) {
        if (pending.confirmed.isDone()) {
            return;
        }
        long leased = subscriber.leasedTerm(pending.caches);
        if (leased != 0) {
            enqueue(pending, leased);
            return;
        }
        var proofs = pending.caches.stream()
                .map(cache -> catchUp.of(cache).toCompletableFuture())
                .toList();
        CompletableFuture.allOf(proofs.toArray(CompletableFuture<?>[]::new)).whenComplete((all, failure) -> {
            long term = failure != null
                    ? 0
                    : proofs.stream().mapToLong(one -> one.join().term()).min().orElse(0);
            if (!subscriber.state().hasNotices
                    || (failure != null && Failures.cause(failure) instanceof RefusedException)) {
                pending.confirmed.complete(REFUSED);
            } else if (term == 0) {
                retry(pending, failure);
            } else {
                enqueue(pending, term);
            }
        });
    }

    private void retry(PendingNotice pending, @Nullable Throwable failure) {
        pending.failure = failure == null ? pending.failure : Failures.cause(failure);
        timer.after(RETRY_NANOS, () -> send(pending));
    }

    private void enqueue(PendingNotice pending, long term) {
        pending.term = term;
        synchronized (this) {
            ready.add(pending);
        }
        sendNext();
    }

    /** Lets the end of an announcement travel with the next request. Call it only when no request has that announcement. */
    void end(long announcement, long expiryNanos) {
        end(Map.of(announcement, expiryNanos), GATHER_NANOS);
    }

    private synchronized void end(Map<Long, Long> more, long waitNanos) {
        long now = subscriber.connection.nanoTime();
        endsDueNanos = ends.isEmpty() ? now + waitNanos : endsDueNanos;
        ends.putAll(more);
        ends.values().removeIf(expiry -> now - expiry > 0);
        setAlarm();
    }

    private void setAlarm() {
        if (!hasAlarm && !(ends.isEmpty() && ready.isEmpty())) {
            hasAlarm = true;
            timer.after(GATHER_NANOS, () -> {
                synchronized (this) {
                    hasAlarm = false;
                }
                sendNext();
            });
        }
    }

    private void sendNext() {
        for (var request = nextRequest(); request != null; request = nextRequest()) {
            post(request);
        }
    }

    private synchronized @Nullable Request nextRequest() {
        long now = subscriber.connection.nanoTime();
        ready.removeIf(pending -> pending.confirmed.isDone());
        if (underWay.size() >= UNDER_WAY_MAX
                || (last != null && now - lastNanos < GATHER_NANOS)
                || (ready.isEmpty() && (ends.isEmpty() || now - endsDueNanos < 0))) {
            setAlarm();
            return null;
        }
        var pendingNotices = new ArrayList<PendingNotice>();
        for (var each = ready.iterator(); each.hasNext() && pendingNotices.size() < NOTICES_MAX; ) {
            var pending = each.next();
            if (pendingNotices.isEmpty()
                    || (pending.term == pendingNotices.get(0).term && pending.awaits == pendingNotices.get(0).awaits)) {
                pendingNotices.add(pending);
                each.remove();
            }
        }
        long term = pendingNotices.isEmpty() ? subscriber.term() : pendingNotices.get(0).term;
        var request = new Request(term, pendingNotices, ends, new CompletableFuture<>());
        ends = new LinkedHashMap<>();
        underWay.add(request);
        last = request;
        lastNanos = now;
        return request;
    }

    private void post(Request request) {
        var asking = subscriber.state();
        var notices = new ArrayList<Notice>();
        var caches = new LinkedHashSet<LocalCache>();
        boolean awaits = false;
        for (var pending : request.pendingNotices()) {
            notices.add(pending.notice);
            caches.addAll(pending.caches);
            awaits = pending.awaits;
            pending.isUnderWay = true;
        }
        Sent sent;
        synchronized (subscriber) {
            sent = asking.ofWriter(caches, subscriber.connection.nanoTime());
        }
        var notify = new BatchOperation.Notify(
                sent.listen(),
                request.term(),
                notices,
                List.copyOf(request.ends().keySet()),
                awaits);
        request.answer().whenComplete((outcome, failure) -> ended(request, outcome, failure));
        subscriber.connection.toLeader(notify).whenComplete((outcome, failure) -> {
            if (failure != null) {
                request.answer().completeExceptionally(failure);
            } else {
                subscriber.answered(asking, sent, outcome);
                request.answer().complete(outcome);
            }
        });
    }

    // Justification: two requests can be equal, but each has its own answer.
    @SuppressWarnings("ReferenceEquality")
    private void ended(Request request, @Nullable Outcome outcome, @Nullable Throwable failure) {
        boolean isConfirmed = outcome instanceof BatchOutcome.PollResponse response
                && response.position().term() == request.term();
        boolean isRefused =
                outcome instanceof BatchOutcome.Failed failed && failed.effect() == ErrorCode.Effect.REFUSED;
        synchronized (this) {
            underWay.removeIf(other -> other == request);
            last = last == request ? null : last;
        }
        if (!isConfirmed && !request.ends().isEmpty()) {
            end(request.ends(), END_RETRY_NANOS);
        }
        sendNext();
        for (var pending : request.pendingNotices()) {
            pending.isUnderWay = outcome instanceof BatchOutcome.Failed failed && failed.isUnconfirmed();
            if (isConfirmed || isRefused) {
                pending.confirmed.complete(isConfirmed ? request.term() : REFUSED);
            } else {
                retry(pending, failure);
            }
        }
    }

    /** Gives up the requests to earlier leaders, which may be paused. */
    void follow(long term) {
        List<Request> outdated;
        synchronized (this) {
            outdated =
                    underWay.stream().filter(request -> request.term() < term).toList();
        }
        outdated.forEach(request ->
                request.answer().completeExceptionally(new UnavailableException("the leader has changed", null)));
    }

    /** Sends the waiting ends. Completes when the requests under way have ended. */
    CompletableFuture<?> flush() {
        synchronized (this) {
            endsDueNanos = subscriber.connection.nanoTime();
            last = null;
        }
        sendNext();
        synchronized (this) {
            return CompletableFuture.allOf(
                            underWay.stream().map(Request::answer).toArray(CompletableFuture<?>[]::new))
                    .handle((done, failure) -> true);
        }
    }

    /** Fails the open notices, because the timer runs no more. */
    void close() {
        open.forEach(pending -> pending.confirmed.completeExceptionally(
                new UnavailableException("the eviction was not confirmed: the cache manager is closed", null)));
    }
}
