package io.concord.raft.consensus;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The state of another member's log as the leader knows it, and the entries that are on their way to it. */
final class Progress {
    /** How the leader sends entries. */
    enum Mode {
        /** One message at a time, until the leader knows up to where the logs are equal. */
        PROBE,
        /** Continuously, without waiting for answers, as far as the window allows. */
        REPLICATE,
        /** Not at all: the log no longer has the next entry, and a snapshot is on its way. */
        SNAPSHOT
    }

    private record Flight(long lastIndex, int bytes) {}

    /**
     * After so many refusals of an acknowledged entry in a row, the member has probably lost it. A single refusal is usually just
     * late. A wrong guess only sends entries twice.
     */
    private static final int REFUSALS_OF_LOST_ENTRY = 3;

    private final Deque<Flight> flights = new ArrayDeque<>();
    private Mode mode = Mode.PROBE;
    private @Nullable UUID incarnation;
    private long matchIndex;
    private long acknowledgedIndex;
    private int refusalsOfMatch;
    private long nextIndex;
    private long flightBytes;
    private boolean probeUnanswered;
    private long movedMillis;
    private long heardMillis;
    private long sentCommitIndex;
    private long roundAnswered;
    private long snapshotIndex;

    Progress(long nextIndex, long nowMillis) {
        this.nextIndex = nextIndex;
        this.movedMillis = nowMillis;
        this.heardMillis = nowMillis;
    }

    @Nullable UUID incarnation() {
        return incarnation;
    }

    long matchIndex() {
        return matchIndex;
    }

    /** Returns the highest index that the member has ever acknowledged, including its {@link LostEntries}. */
    long acknowledgedIndex() {
        return acknowledgedIndex;
    }

    /** Returns the index up to which the member has the log, or will have it after the snapshot on its way. */
    long baseIndex() {
        return mode == Mode.SNAPSHOT ? snapshotIndex : matchIndex;
    }

    long nextIndex() {
        return nextIndex;
    }

    long heardMillis() {
        return heardMillis;
    }

    long roundAnswered() {
        return roundAnswered;
    }

    Mode mode() {
        return mode;
    }

    void heard(UUID from, long nowMillis) {
        incarnation = from;
        heardMillis = nowMillis;
    }

    boolean isOther(UUID from) {
        return incarnation != null && !incarnation.equals(from);
    }

    void answered(long round) {
        roundAnswered = Math.max(roundAnswered, round);
    }

    boolean maySend(int windowBytesMax) {
        return switch (mode) {
            case PROBE -> !probeUnanswered;
            case REPLICATE -> flightBytes < windowBytesMax;
            case SNAPSHOT -> false;
        };
    }

    void sent(long lastIndex, int bytes, long nowMillis) {
        if (mode == Mode.PROBE) {
            probeUnanswered = true;
            movedMillis = nowMillis;
            return;
        }
        if (flights.isEmpty()) {
            movedMillis = nowMillis;
        }
        nextIndex = lastIndex + 1;
        flights.add(new Flight(lastIndex, bytes));
        flightBytes += bytes;
    }

    void appended(long index, long nowMillis) {
        matchIndex = Math.max(matchIndex, index);
        acknowledgedIndex = Math.max(acknowledgedIndex, index);
        refusalsOfMatch = 0;
        nextIndex = Math.max(nextIndex, matchIndex + 1);
        movedMillis = nowMillis;
        while (!flights.isEmpty() && flights.peek().lastIndex() <= matchIndex) {
            flightBytes -= flights.poll().bytes();
        }
        probeUnanswered = false;
        if (mode == Mode.PROBE || (mode == Mode.SNAPSHOT && matchIndex >= snapshotIndex)) {
            mode = Mode.REPLICATE;
        }
    }

    /** @param retryIndex newest index at which the logs may be equal */
    void refused(long prevIndex, long retryIndex) {
        if (mode == Mode.PROBE && prevIndex == matchIndex && ++refusalsOfMatch == REFUSALS_OF_LOST_ENTRY) {
            matchIndex = 0;
        }
        if (prevIndex <= matchIndex || mode == Mode.SNAPSHOT) {
            return;
        }
        if (mode == Mode.REPLICATE) {
            probe();
        } else if (prevIndex == nextIndex - 1) {
            nextIndex = Math.max(matchIndex, Math.min(retryIndex, prevIndex - 1)) + 1;
            probeUnanswered = false;
        }
    }

    /** Begins to probe again, after the last entry that is known to match. */
    void probe() {
        mode = Mode.PROBE;
        nextIndex = matchIndex + 1;
        flights.clear();
        flightBytes = 0;
        probeUnanswered = false;
    }

    /** Prepares to resend entries that have not been answered for this long, because they were probably lost. */
    void resendAfter(long millis, long nowMillis) {
        if (nowMillis - movedMillis < millis) {
            return;
        }
        if (mode == Mode.PROBE) {
            probeUnanswered = false;
        } else if (mode == Mode.REPLICATE && !flights.isEmpty()) {
            probe();
        }
    }

    void needsSnapshot(long index) {
        probe();
        mode = Mode.SNAPSHOT;
        snapshotIndex = index;
    }

    long sentCommitIndex() {
        return sentCommitIndex;
    }

    void sentCommit(long index) {
        sentCommitIndex = Math.max(sentCommitIndex, index);
    }
}
