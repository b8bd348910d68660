package io.concord.jcache.near;

import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.operation.DataOutcome.Found;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The entries in memory, and the reads that are under way. A read takes a {@link Ticket} before it is sent. An invalidation makes
 * the tickets of its key invalid, so that no older value can return. Safe for use by several threads.
 *
 * <p>One lock guards everything, which is fast enough beside a codec. For more cores, split this lock first.
 */
final class NearEntries {
    /** Estimated size of the objects around a key and a value. */
    private static final int OVERHEAD_BYTES = 200;

    private final NearLimits limits;
    private final LinkedHashMap<Key, Found> kept = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Key, Reads> underWay = new HashMap<>();
    private long bytes;

    NearEntries(NearLimits limits) {
        this.limits = limits;
    }

    /** Allows a read to keep its result, unless its key is invalidated before the result arrives. */
    record Ticket(Key key, Reads reads) {}

    /** Concurrent reads of one key without an invalidation between them. Compared by identity. */
    static final class Reads {
        private int open;
    }

    synchronized Optional<Found> get(Key key) {
        return Optional.ofNullable(kept.get(key));
    }

    synchronized Ticket begin(Key key) {
        var reads = underWay.computeIfAbsent(key, any -> new Reads());
        reads.open++;
        return new Ticket(key, reads);
    }

    /** Keeps the result of a read, unless its key was invalidated meanwhile or another read has found a newer revision. */
    synchronized void keep(Ticket ticket, Found found) {
        if (end(ticket)) {
            var known = kept.get(ticket.key());
            if (known == null || known.revision() <= found.revision()) {
                put(ticket.key(), found);
            }
        }
    }

    /** Ends a read that has no result to keep. */
    synchronized void drop(Ticket ticket) {
        end(ticket);
    }

    synchronized void invalidate(Key key) {
        underWay.remove(key);
        remove(key);
    }

    synchronized void clear() {
        underWay.clear();
        kept.clear();
        bytes = 0;
    }

    synchronized int size() {
        return kept.size();
    }

    synchronized long bytes() {
        return bytes;
    }

    synchronized int readsUnderWay() {
        return underWay.size();
    }

    /** Ends a read. Returns whether its ticket is still valid. */
    private boolean end(Ticket ticket) {
        var valid = underWay.get(ticket.key()) == ticket.reads();
        ticket.reads().open--;
        if (valid && ticket.reads().open == 0) {
            underWay.remove(ticket.key());
        }
        return valid;
    }

    private void put(Key key, Found found) {
        remove(key);
        kept.put(key, found);
        bytes += bytesOf(key, found);
        var eldest = kept.entrySet().iterator();
        while (kept.size() > limits.entriesMax() || bytes > limits.bytesMax()) {
            var least = eldest.next();
            bytes -= bytesOf(least.getKey(), least.getValue());
            eldest.remove();
        }
    }

    private void remove(Key key) {
        var found = kept.remove(key);
        if (found != null) {
            bytes -= bytesOf(key, found);
        }
    }

    private static long bytesOf(Key key, Found found) {
        return OVERHEAD_BYTES
                + 2L * key.text().length()
                + found.entry()
                        .map(Entry::value)
                        .map(value -> (long) value.size())
                        .orElse(0L);
    }
}
