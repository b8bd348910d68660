package io.concord.core.relay;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Lets concurrent notices share their messages, as a group commit shares a sync. A <i>round</i> answers the polls of many subscribers, and
 * ends with their confirmations. The next one then lingers until as many writers wait as before, so a single writer never lingers.
 * Not thread-safe.
 */
final class Rounds {
    static final long NEVER = Long.MAX_VALUE;

    /** A notice for fewer subscribers needs no round. */
    static final int READERS_MIN = 8;

    /** Bounds the delay by a subscriber that has just died. Later rounds find no poll of it. */
    private static final long ROUND_MILLIS_MAX = 100;

    private static final long LINGER_MILLIS_MAX = 50;

    private final Set<Reader> unconfirmed = new HashSet<>();
    private List<Reader> next = new ArrayList<>();
    private long firstNoticeMillis;
    private long beganMillis;
    private long endMillis;
    private int writers;
    private int expectedWriters;

    Rounds(long nowMillis) {
        this.beganMillis = nowMillis;
        this.endMillis = nowMillis;
    }

    void add(Reader reader, long nowMillis) {
        firstNoticeMillis = next.isEmpty() ? nowMillis : firstNoticeMillis;
        next.add(reader);
    }

    /** Counts a writer that waits for the next round. */
    void addWriter() {
        writers++;
        expectedWriters += unconfirmed.isEmpty() ? 0 : 1;
    }

    void confirmed(Reader reader, long nowMillis) {
        if (unconfirmed.remove(reader) && unconfirmed.isEmpty()) {
            endMillis = nowMillis;
        }
    }

    /** Returns the time of the next round, or {@link #NEVER}. Without a writer it lingers, too, because a notice follows a write intent soon. */
    long dueMillis() {
        if (next.isEmpty()) {
            return NEVER;
        }
        if (!unconfirmed.isEmpty() || writers >= Math.max(1, expectedWriters)) {
            return endMillis;
        }
        // Lingering may cost as much time as the round that it can save.
        long lingerMillis = Math.min(LINGER_MILLIS_MAX, 1 + endMillis - beganMillis);
        return (writers == 0 ? Math.max(endMillis, firstNoticeMillis) : endMillis) + lingerMillis;
    }

    /** Begins a round, and returns its subscribers. */
    List<Reader> begin(long nowMillis) {
        var readers = next;
        next = new ArrayList<>(readers.size());
        beganMillis = nowMillis;
        expectedWriters = writers;
        writers = 0;
        unconfirmed.clear();
        for (var reader : readers) {
            if (!reader.polls.isEmpty() && reader.confirmed < reader.posted && reader.due < reader.posted) {
                unconfirmed.add(reader);
            }
        }
        endMillis = nowMillis + (unconfirmed.isEmpty() ? 0 : ROUND_MILLIS_MAX);
        return readers;
    }
}
