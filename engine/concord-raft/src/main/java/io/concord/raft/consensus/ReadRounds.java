package io.concord.raft.consensus;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * The reads that wait until a majority has confirmed that the leader still leads (ReadIndex, Raft thesis §6.4). All reads that
 * wait when a round begins share it. A later read waits for the next round, because members may have answered this one before a
 * write that the read must see.
 */
final class ReadRounds {
    /** @param member id of the member that asked; {@code id} is its own number of the read */
    record Reader(String member, long id) {}

    private List<Reader> waiting = new ArrayList<>();
    private List<Reader> asking = new ArrayList<>();
    private long round;
    private long index;

    /** Returns the number of the present round, or of the last one. */
    long round() {
        return round;
    }

    void add(Reader reader) {
        waiting.add(reader);
    }

    /**
     * Begins a round if reads wait and no other round is under way. Returns whether it has begun; the caller then sends
     * heartbeats.
     */
    boolean begin(long commitIndex) {
        if (!asking.isEmpty() || waiting.isEmpty()) {
            return false;
        }
        asking = waiting;
        waiting = new ArrayList<>();
        round++;
        index = commitIndex;
        return true;
    }

    /** Returns the index that the readers of the present round must have applied. */
    long index() {
        return index;
    }

    /** Returns the readers of the round once a majority of the voters has answered it; until then an empty list. */
    List<Reader> confirmed(Membership membership, ToLongFunction<Membership.Voter> roundAnswered) {
        if (asking.isEmpty() || membership.reachedByMajority(roundAnswered) < round) {
            return List.of();
        }
        var done = asking;
        asking = new ArrayList<>();
        return done;
    }
}
