package io.concord.cache.local;

import io.concord.cache.store.Relay;
import io.concord.transport.runtime.Timer;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Saves a busy writer the request before each commit. Its transactions share one announcement, by which the leader clears their caches if the
 * writer dies. The leader does that only once, so a slow commit, which could outlast that clear, also announces its own keys. Thread-safe.
 */
final class SharedAnnouncement {
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    /** Leaves the last transaction half a minute until the announcement expires. */
    private static final long AGE_NANOS_MAX = TimeUnit.SECONDS.toNanos(20);

    /** An announcement for more caches would make a death too expensive. */
    private static final int CACHES_MAX = 64;

    private final Subscriber subscriber;
    private final Timer timer;
    private final Notifier notifier;
    private final CommitPace pace = new CommitPace();

    // Guarded by this.
    private final Set<Commit> committing = new LinkedHashSet<>();
    private boolean isWatching;
    /** While one commit is slow, the next ones probably are, too. */
    private final Set<Commit> slow = new LinkedHashSet<>();

    private @Nullable Use present;
    private boolean isBeginning;
    private long busyNanos;

    /** One announcement. Its users are the transactions that rely on it, and this class until it retires the announcement. */
    final class Use {
        private final Announced announced;
        private final long beganNanos;
        private int users = 1;

        private Use(Announced announced, long beganNanos) {
            this.announced = announced;
            this.beganNanos = beganNanos;
        }

        private void release() {
            boolean isLast;
            synchronized (SharedAnnouncement.this) {
                isLast = --users == 0;
            }
            if (isLast) {
                notifier.end(announced);
            }
        }
    }

    /** One transaction that relies on the shared announcement. */
    final class Commit implements Relay.Announcement {
        private final Use use;
        private final List<Relay.PlannedEviction> changes;
        private final long beganNanos = subscriber.connection.nanoTime();
        /** Completes with its own announcement, or with null if it has finished first. */
        private final CompletableFuture<@Nullable Announced> own = new CompletableFuture<>();

        private Commit(Use use, List<Relay.PlannedEviction> changes) {
            this.use = use;
            this.changes = changes;
        }

        @Override
        public CompletionStage<?> arrived() {
            return use.announced.arrived();
        }

        private void announceKeys() {
            var announced = notifier.beginOnCrash(changes);
            if (!own.complete(announced)) {
                notifier.end(announced);
            }
        }

        /** Call it once, when the database has answered. Returns the announcement that the caller must end, if there is one. */
        @Nullable Announced finish() {
            synchronized (SharedAnnouncement.this) {
                committing.remove(this);
                slow.remove(this);
            }
            own.complete(null);
            return own.join();
        }

        /** Call it once, when the transaction's notice has ended. */
        void release() {
            use.release();
        }
    }

    SharedAnnouncement(Subscriber subscriber, Timer timer, Notifier notifier) {
        this.subscriber = subscriber;
        this.timer = timer;
        this.notifier = notifier;
    }

    synchronized Commit begin(Use use, List<Relay.PlannedEviction> changes) {
        var commit = new Commit(use, changes);
        committing.add(commit);
        if (!isWatching) {
            watch();
        }
        return commit;
    }

    /** A timer for each commit would wake a thread each time. */
    private void watch() {
        isWatching = !committing.isEmpty();
        if (isWatching) {
            timer.after(SLOW_NANOS, () -> takeSlow().forEach(Commit::announceKeys));
        }
    }

    private synchronized List<Commit> takeSlow() {
        long now = subscriber.connection.nanoTime();
        var found = committing.stream()
                .filter(commit -> now - commit.beganNanos >= SLOW_NANOS)
                .toList();
        found.forEach(committing::remove);
        slow.addAll(found);
        watch();
        return found;
    }

    /** Notes a commit. Returns null if it needs an announcement of its own. */
    @Nullable Use useIfBusy(List<LocalCache> caches) {
        long now = subscriber.connection.nanoTime();
        long term = subscriber.leasedTerm(caches);
        var next = new NoticeKeys();
        synchronized (this) {
            boolean isBusy = pace.noteCommit(now);
            busyNanos = isBusy ? now : busyNanos;
            // A call whose publisher is cancelled never finishes.
            slow.removeIf(commit -> now - commit.beganNanos >= AGE_NANOS_MAX);
            if (!slow.isEmpty()) {
                return null;
            }
            var known = present;
            boolean isYoung = known != null && now - known.beganNanos < AGE_NANOS_MAX;
            if (known != null && isYoung && known.announced.caches.containsAll(caches)) {
                boolean isAtLeader = term != 0 && known.announced.term() == term;
                known.users += isAtLeader ? 1 : 0;
                return isAtLeader ? known : null;
            }
            if (!isBusy || term == 0) {
                return null;
            }
            Collection<LocalCache> earlier = known != null && isYoung ? known.announced.caches : List.of();
            if (isBeginning || earlier.size() + caches.size() > CACHES_MAX) {
                return null;
            }
            isBeginning = true;
            earlier.forEach(cache -> next.add(cache, List.of()));
        }
        caches.forEach(cache -> next.add(cache, List.of()));
        var begun = new Use(notifier.beginShared(next), now);
        replace(begun);
        timer.after(IDLE_NANOS, () -> retireIfIdle(begun));
        return null;
    }

    private void retireIfIdle(Use use) {
        boolean isIdle;
        synchronized (this) {
            if (use != present) {
                return;
            }
            long now = subscriber.connection.nanoTime();
            isIdle = now - busyNanos >= IDLE_NANOS || now - use.beganNanos >= AGE_NANOS_MAX + IDLE_NANOS;
        }
        if (isIdle) {
            retire();
        } else {
            timer.after(IDLE_NANOS, () -> retireIfIdle(use));
        }
    }

    /** Ends the announcement after its last transaction. */
    void retire() {
        replace(null);
    }

    private void replace(@Nullable Use next) {
        Use before;
        synchronized (this) {
            before = present;
            present = next;
            isBeginning &= next == null;
        }
        if (before != null) {
            before.release();
        }
    }
}
