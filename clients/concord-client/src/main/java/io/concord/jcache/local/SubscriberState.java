package io.concord.jcache.local;

import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Subscribe;
import io.concord.core.protocol.batch.BatchOperation.Changes;
import io.concord.core.protocol.batch.BatchOutcome.Changed;
import io.concord.jcache.near.SlowClientBackoff;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a client joins, renews, confirms and leaves, and grants the leases of its caches. It has no thread and no clock.
 * After it has left, only a call of the application lets it join again. Not thread-safe.
 */
final class SubscriberState {
    static final long NEVER = Long.MAX_VALUE;

    /** One percent shorter than the cluster counts it, because clocks drift. */
    private static final long LEASE_NANOS = TimeUnit.MILLISECONDS.toNanos(Subscribe.LEASE_MILLIS) * 99 / 100;

    private static final long RENEWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** About a minute. */
    private static final int IDLE_RENEWALS_MAX = 120;

    private final String client;
    private final Set<SubscriberSafeguard> safeguards;
    private final LongUnaryOperator clientStamp;
    private final SlowClientBackoff backoff;
    private final Set<LocalCache> caches = new LinkedHashSet<>();
    private final Queue<Subscribe> farewells = new ArrayDeque<>();
    private long id = Subscribe.JOIN;
    private @Nullable Sent renewal;
    private @Nullable Sent waiting;
    private long renewAtNanos;
    private long waitAtNanos;
    private long pauseEndNanos;
    private int idleRenewals;

    /** The raw stamp of the last answer with invalidations. */
    private long newsStamp;

    /** The raw stamp whose confirmation is known to have reached the cluster in time. */
    private long confirmedStamp;

    /** A request under way, with the caches that it covers. */
    record Sent(Changes request, List<LocalCache> caches, long atNanos) {}

    /** @param clientStamp converts a raw stamp of the cluster */
    SubscriberState(String client, Set<SubscriberSafeguard> safeguards, LongUnaryOperator clientStamp, long nowNanos) {
        this.client = client;
        this.safeguards = safeguards;
        this.clientStamp = clientStamp;
        this.backoff = new SlowClientBackoff(nowNanos);
        this.pauseEndNanos = nowNanos;
    }

    boolean covers(LocalCache cache) {
        return caches.contains(cache);
    }

    List<LocalCache> caches() {
        return List.copyOf(caches);
    }

    /** Returns the stamp that all subscribed caches have applied; {@link Long#MAX_VALUE} if there are none. */
    long applied() {
        long applied = Long.MAX_VALUE;
        for (var cache : caches) {
            applied = Math.min(applied, cache.stamp());
        }
        return applied;
    }

    /** Returns whether the client stays out for now, because it has delayed writers repeatedly. */
    boolean isPaused(long nowNanos) {
        return nowNanos - pauseEndNanos < 0;
    }

    /** Returns how many more caches the cluster accepts. */
    int room() {
        return Subscribe.NAMESPACES_MAX - caches.size();
    }

    /** Returns the request that adds caches. Only one may be under way. */
    Subscribe subscription(List<LocalCache> added) {
        return new Subscribe(
                id, client, added.stream().map(LocalCache::namespace).toList());
    }

    void subscribed(Subscribe request, List<LocalCache> added, long subscriber, long nowNanos) {
        if (request.subscriber() == id && subscriber != DataOutcome.Subscribed.NONE) {
            id = subscriber;
            caches.addAll(added);
            idleRenewals = 0;
            renewal = null;
            waiting = null;
            renewAtNanos = nowNanos;
            waitAtNanos = nowNanos;
        }
    }

    /** Drops the leases first: once the cluster has the farewell, no writer waits for this client. The values stay. */
    void leave() {
        if (safeguards.contains(SubscriberSafeguard.LEAVE_DROPS_LEASE)) {
            caches.forEach(LocalCache::dropLease);
        }
        if (id != Subscribe.JOIN) {
            farewells.add(new Subscribe(id, client, List.of()));
        }
        id = Subscribe.JOIN;
        caches.clear();
        renewal = null;
        waiting = null;
    }

    @Nullable Subscribe nextFarewell() {
        return farewells.poll();
    }

    @Nullable Sent nextRenewal(long nowNanos) {
        if (caches.isEmpty() || renewal != null || nowNanos - renewAtNanos < 0) {
            return null;
        }
        idleRenewals++;
        for (var cache : caches) {
            if (cache.tick(nowNanos)) {
                idleRenewals = 0;
            }
        }
        if (idleRenewals > IDLE_RENEWALS_MAX) {
            leave();
            return null;
        }
        renewal = changes(id, caches, true, nowNanos);
        return renewal;
    }

    /** Returns the request that confirms the applied invalidations, and waits for more. */
    @Nullable Sent nextWait(long nowNanos) {
        if (caches.isEmpty() || waiting != null || nowNanos - waitAtNanos < 0) {
            return null;
        }
        waiting = changes(id, caches, false, nowNanos);
        return waiting;
    }

    /** Returns the linearizable read for one call without a lease. Pass its answer to {@link #apply}. */
    Sent validation(List<LocalCache> covered, long nowNanos) {
        return changes(Subscribe.JOIN, covered, true, nowNanos);
    }

    private Sent changes(long subscriber, Collection<LocalCache> covered, boolean renews, long nowNanos) {
        var namespaces = covered.stream().map(LocalCache::namespace).toList();
        return new Sent(
                new Changes(subscriber, client, seenBy(covered), namespaces, renews), List.copyOf(covered), nowNanos);
    }

    private static long seenBy(Collection<LocalCache> covered) {
        long seen = Long.MAX_VALUE;
        for (var cache : covered) {
            seen = Math.min(seen, cache.seen());
        }
        return seen;
    }

    /** Returns whether the answer has invalidations. */
    boolean apply(Sent sent, Changed answer) {
        boolean hasNews = !answer.tags().isEmpty();
        for (int i = 0; i < sent.caches().size(); i++) {
            var own = answer.caches().get(i);
            sent.caches().get(i).apply(answer, own, clientStamp);
            hasNews |= !own.isEmpty() && !own.isClosed();
        }
        caches.forEach(cache -> cache.applyTags(answer.tags(), clientStamp));
        sent.caches().forEach(cache -> cache.advanceStamp(clientStamp));
        newsStamp = hasNews ? Math.max(newsStamp, answer.stamp()) : newsStamp;
        return hasNews;
    }

    /** @param outcome null if the request has failed */
    void answered(Sent sent, @Nullable Outcome outcome, long nowNanos) {
        boolean hasNews = outcome instanceof Changed answer && apply(sent, answer);
        boolean isActive = outcome instanceof Changed answer && answer.active();
        if (isActive) {
            lease(sent, nowNanos);
            confirmedStamp = Math.max(confirmedStamp, sent.request().seen());
        }
        if (sent.equals(waiting)
                || (hasNews && waiting != null && waiting.request().seen() < seenBy(caches))) {
            waiting = null;
            waitAtNanos = hasNews ? nowNanos : sent.atNanos() + PAUSE_NANOS;
        }
        if (sent.equals(renewal)) {
            renewal = null;
            renewAtNanos = sent.atNanos() + (isActive ? RENEWAL_NANOS : PAUSE_NANOS);
            if (outcome == null) {
                // The waiting request is probably stuck at the same member.
                waiting = null;
            } else if (!isActive) {
                dismissed(nowNanos);
            }
        }
    }

    private void lease(Sent sent, long nowNanos) {
        if ((sent.request().renews() || !safeguards.contains(SubscriberSafeguard.ONLY_RENEWALS_LEASE))
                && (sent.request().subscriber() == id
                        || !safeguards.contains(SubscriberSafeguard.LEASE_OF_CURRENT_ID))) {
            long from = safeguards.contains(SubscriberSafeguard.COUNT_FROM_SENDING) ? sent.atNanos() : nowNanos;
            sent.caches().forEach(cache -> cache.leaseUntil(from + LEASE_NANOS));
        }
    }

    /** Without an unconfirmed invalidation, no writer has waited for this client. */
    private void dismissed(long nowNanos) {
        leave();
        if (newsStamp > confirmedStamp && backoff.isLate(LEASE_NANOS, nowNanos)) {
            pauseEndNanos = backoff.pause(nowNanos);
        }
    }

    /** Returns the time until the next request is due, or {@link #NEVER}. */
    long waitNanos(long nowNanos) {
        return caches.isEmpty()
                ? NEVER
                : Math.min(
                        renewal == null ? renewAtNanos - nowNanos : NEVER,
                        waiting == null ? waitAtNanos - nowNanos : NEVER);
    }
}
