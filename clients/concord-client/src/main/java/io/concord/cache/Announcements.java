package io.concord.cache;

import io.concord.cache.backend.Relay;
import io.concord.cache.backend.Relay.Announcement;
import io.concord.cache.backend.Relay.PlannedEviction;
import io.concord.cache.backend.Stages;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/**
 * The messages by which one call or transaction has told the cluster of its coming evictions. If this instance dies before it ends such an
 * <i>announcement</i>, the leader evicts the keys in its place. The open ones are grouped by the {@link Relay} that has sent them.
 * Thread-safe.
 */
final class Announcements {
    private final Map<Relay, List<Announcement>> open = new LinkedHashMap<>();
    private final boolean blocks;
    private boolean isOver;

    Announcements() {
        this(false);
    }

    Announcements(boolean blocks) {
        this.blocks = blocks;
    }

    /** Returns an empty object for the next transaction, which announces in the same way. */
    Announcements next() {
        return new Announcements(blocks);
    }

    CompletionStage<?> addBeforeCommit(List<PlannedEviction> changes) {
        return add(changes, blocks ? Relay::blockForCommit : Relay::announce);
    }

    /** Returns whether a commit needs its announcement even while no instance dies. */
    boolean blocks() {
        return blocks;
    }

    synchronized boolean isEmpty() {
        return open.isEmpty();
    }

    /**
     * Announces the changes of relayed caches, and ignores the others. Completes when all have arrived.
     *
     * @param how such as {@link Relay#announce}
     */
    CompletionStage<?> add(List<PlannedEviction> changes, BiFunction<Relay, List<PlannedEviction>, Announcement> how) {
        var byRelay = new LinkedHashMap<Relay, List<PlannedEviction>>();
        for (var change : changes) {
            var relay = change.store().relay();
            if (relay != null) {
                byRelay.computeIfAbsent(relay, first -> new ArrayList<>()).add(change);
            }
        }
        var added = new ArrayList<Announcement>();
        byRelay.forEach((relay, own) -> added.add(remember(relay, how.apply(relay, own))));
        return Stages.all(added, Announcement::arrived);
    }

    /** An announcement can be late, because its caller has not waited for a lease. */
    private Announcement remember(Relay relay, Announcement announcement) {
        boolean isLate;
        synchronized (this) {
            open.computeIfAbsent(relay, first -> new ArrayList<>()).add(announcement);
            isLate = isOver;
        }
        if (isLate) {
            endRest();
        }
        return announcement;
    }

    /** See {@link Relay#atomically}. */
    CompletionStage<Boolean> end(Relay relay, Runnable step) {
        List<Announcement> ended;
        synchronized (this) {
            ended = open.remove(relay);
        }
        return relay.atomically(step, ended == null ? List.of() : ended);
    }

    /** Ends those that no eviction has followed. */
    void endRest() {
        List<Relay> relays;
        synchronized (this) {
            isOver = true;
            relays = List.copyOf(open.keySet());
        }
        relays.forEach(relay -> end(relay, () -> {}));
    }
}
