package io.concord.core.relay;

import io.concord.core.model.Namespace;
import io.concord.core.operation.Notice;
import io.concord.core.operation.Subscribe;
import io.concord.core.state.Subscriber;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The time after an outage or an election, until each subscriber has delivered the evictions that it holds. Meanwhile a client
 * gets no lease and stores no value if it has a cache in common with a subscriber that has not. Not thread-safe.
 */
final class Recovery {
    /** Longer than a lease, with which a silent subscriber may still trust an earlier leader. */
    private static final long SILENT_MILLIS_MAX = Subscribe.LEASE_MILLIS + 500;

    private static final long DELIVERY_MILLIS_MAX = 10_000;

    /** The longest wait for the first client. */
    private static final long UNREACHED_MILLIS_MAX = 60_000;

    private static final long UNREACHED = Long.MAX_VALUE;

    /** Is not part of the first id. */
    private static final long REACHED_BIT = 1L << (Integer.SIZE - 1);

    private final long firstId;
    private final long beganMillis;
    private final Map<Writer, Debtor> debtors = new HashMap<>();
    /** The number of debtors of each cache that has any. */
    private final Map<Namespace, Integer> heldCaches = new HashMap<>();

    private final Map<Writer, Client> clients = new HashMap<>();
    private long reachedMillis = UNREACHED;

    /** One lease covers all caches of a client, so each answer must consider all that the client has asked for. */
    static final class Client {
        /** The client's caches that the recovery has held. Some may be free by now. */
        private final Set<Namespace> caches = new LinkedHashSet<>();

        boolean wasHeld = true;
        boolean hasHadLease;
    }

    private record Debtor(Set<Namespace> caches, long patienceMillis) {}

    /** @param id unique in the cluster */
    Recovery(long id, long nowMillis) {
        this.firstId = id;
        this.beganMillis = nowMillis;
    }

    /** Changes when the outage is over. A client that has delivered before then can have new evictions since. */
    long id() {
        return isReached() ? firstId | REACHED_BIT : firstId;
    }

    void await(Subscriber subscriber) {
        await(Writer.of(subscriber), subscriber.namespaces());
    }

    /** A client has two subscribers if it has joined again before the first one was removed. */
    private void await(Writer writer, Collection<Namespace> caches) {
        var owed = debtors.computeIfAbsent(writer, first -> new Debtor(new HashSet<>(), SILENT_MILLIS_MAX))
                .caches();
        for (var cache : caches) {
            if (owed.add(cache)) {
                heldCaches.merge(cache, 1, Integer::sum);
            }
        }
        uses(writer, caches);
    }

    /** Notes caches that a client uses. */
    Client uses(Writer writer, Collection<Namespace> caches) {
        var client = clients.computeIfAbsent(writer, first -> new Client());
        caches.stream().filter(this::holds).forEach(client.caches::add);
        return client;
    }

    boolean awaits(Writer writer) {
        return debtors.containsKey(writer);
    }

    boolean holds(Namespace cache) {
        return heldCaches.containsKey(cache);
    }

    boolean holds(Writer writer) {
        for (var caches = uses(writer, List.of()).caches.iterator(); caches.hasNext(); caches.remove()) {
            if (holds(caches.next())) {
                return true;
            }
        }
        return false;
    }

    /** Takes over the subscribers of a recovery that another outage has interrupted. */
    void resume(Recovery earlier) {
        earlier.debtors.forEach((writer, debtor) -> await(writer, debtor.caches()));
    }

    /** Notes that clients are served again. */
    void reached(long nowMillis) {
        reachedMillis = nowMillis;
    }

    boolean isReached() {
        return reachedMillis != UNREACHED;
    }

    /** Returns whether the request has freed a cache. */
    boolean heard(Writer writer, long delivered) {
        var debtor = debtors.remove(writer);
        int held = heldCaches.size();
        if (debtor != null && isReached() && delivered == id()) {
            free(debtor);
        } else if (debtor != null) {
            debtors.put(writer, new Debtor(debtor.caches(), DELIVERY_MILLIS_MAX));
        }
        return heldCaches.size() < held;
    }

    private void free(Debtor debtor) {
        for (var cache : debtor.caches()) {
            heldCaches.computeIfPresent(cache, (same, count) -> count == 1 ? null : count - 1);
        }
    }

    boolean isOver() {
        return debtors.isEmpty();
    }

    /** Gives up the subscribers that are late, and returns the clears of their caches. */
    List<Notice.Part> giveUp(long nowMillis) {
        var caches = new TreeSet<Namespace>();
        long waitedMillis = nowMillis - Math.min(reachedMillis, beganMillis + UNREACHED_MILLIS_MAX);
        for (var each = debtors.values().iterator(); each.hasNext(); ) {
            var debtor = each.next();
            if (waitedMillis >= debtor.patienceMillis()) {
                caches.addAll(debtor.caches());
                free(debtor);
                each.remove();
            }
        }
        return caches.stream().map(cache -> new Notice.Part(cache, List.of())).toList();
    }
}
