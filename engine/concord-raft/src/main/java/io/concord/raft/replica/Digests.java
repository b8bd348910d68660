package io.concord.raft.replica;

import org.jspecify.annotations.Nullable;

/**
 * Computes the digests of this member's state at checkpoints, where the members compare them. A digest reads the whole state, so
 * only one is computed at a time. Of the checkpoints that are applied meanwhile, only the newest is next. So a member that
 * applies days of its log at start skips the old ones, which no member compares any more.
 */
final class Digests {
    /** The state after the entry at an index. */
    private record Place(long index, TimedStateMachine.Frozen state) {}

    private final Host host;
    private boolean underWay;
    private @Nullable Place next;

    Digests(Host host) {
        this.host = host;
    }

    void add(long index, TimedStateMachine.Frozen state) {
        skipNext();
        next = new Place(index, state);
        if (!underWay) {
            begin();
        }
    }

    /** Drops the checkpoint that waits for its digest. */
    void skipNext() {
        if (next != null) {
            next.state().discard();
        }
        next = null;
    }

    private void begin() {
        var place = next;
        next = null;
        underWay = place != null;
        if (place != null) {
            host.inBackground(() -> {
                host.digest(place.index(), place.state().digest());
                host.onReplicaThread(this::begin);
            });
        }
    }
}
