package io.concord.core.relay;

import io.concord.core.model.Namespace;
import io.concord.core.operation.Notice;
import io.concord.core.operation.Subscribe;
import io.concord.core.state.Subscriber;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * The time after an outage or an election, until each subscriber has delivered the evictions that it holds. Meanwhile no client gets a
 * lease or stores a value. Not thread-safe.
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
    private long reachedMillis = UNREACHED;

    private record Debtor(List<Namespace> caches, long patienceMillis) {}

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
        debtors.put(Writer.of(subscriber), new Debtor(subscriber.namespaces(), SILENT_MILLIS_MAX));
    }

    /** Takes over the subscribers of a recovery that another outage has interrupted. */
    void resume(Recovery earlier) {
        earlier.debtors.forEach(
                (writer, debtor) -> debtors.put(writer, new Debtor(debtor.caches(), SILENT_MILLIS_MAX)));
    }

    /** Notes that clients are served again. */
    void reached(long nowMillis) {
        reachedMillis = nowMillis;
    }

    boolean isReached() {
        return reachedMillis != UNREACHED;
    }

    void heard(Writer writer, long delivered) {
        debtors.computeIfPresent(
                writer,
                (same, debtor) ->
                        isReached() && delivered == id() ? null : new Debtor(debtor.caches(), DELIVERY_MILLIS_MAX));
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
                each.remove();
            }
        }
        return caches.stream().map(cache -> new Notice.Part(cache, List.of())).toList();
    }
}
