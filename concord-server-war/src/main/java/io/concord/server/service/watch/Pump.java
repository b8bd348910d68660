package io.concord.server.service.watch;

import io.concord.core.model.ChangeEvent;
import io.concord.core.model.KeyRange;
import io.concord.core.state.KeyspaceView;
import io.concord.core.state.RetainedCommits;
import java.io.IOException;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a watcher's commits from the newest view to its connection, in steps of limited size, so that watchers with many
 * events do not delay others.
 */
final class Pump {
    static final long STEP_BYTES = 256 << 10;
    private static final int STEP_COMMITS = 2_000;

    /** The result of a step. */
    enum Result {
        /** There is more to send. */
        MORE,
        DONE,
        /** The watch has ended, and the client has received the reason. */
        OVER
    }

    private final Watcher watcher;
    private final KeyRange keys;
    private final Supplier<KeyspaceView> newest;
    private final LongSupplier dispatched;
    private final Consumer<CutReason> cuts;

    private Backlog.Taken taken = Backlog.Taken.NOTHING;
    private int sentCount;
    private long dispatchedWhenTaken;

    /** @param dispatched returns the revision up to which the watcher has been woken for everything that concerns it */
    Pump(Watcher watcher, Supplier<KeyspaceView> newest, LongSupplier dispatched, Consumer<CutReason> cuts) {
        this.watcher = watcher;
        this.keys = watcher.filter().selection().range();
        this.newest = newest;
        this.dispatched = dispatched;
        this.cuts = cuts;
    }

    Result step(LongSupplier nanoTime) throws IOException {
        if (taken.isEmpty()) {
            // The order matters: all that concerns the watcher up to this revision is then in the backlog, or was sent
            // before.
            dispatchedWhenTaken = dispatched.getAsLong();
            taken = watcher.backlog().take();
            sentCount = 0;
        }
        // The view is read after the backlog was taken, because it must contain everything that was dispatched.
        // Its own rules decide whether the watcher may read it.
        var step = begin(newest.get());
        var ended = watcher.ended();
        if (ended.isPresent()) {
            watcher.sink().end(ended.get(), watcher.next());
            watcher.sink().flush();
            return Result.OVER;
        }

        var result = taken.everything() ? step.searchRecentCommits() : step.sendListed();
        if (result == Result.DONE) {
            taken = Backlog.Taken.NOTHING;
            watcher.advanceTo(dispatchedWhenTaken + 1);
            step.sendProgressIfDue();
        }
        step.finish(nanoTime);
        return result;
    }

    private Step begin(KeyspaceView view) {
        if (watcher.ended().isEmpty() && !watcher.isAllowedBy(view)) {
            watcher.end(EndReason.FORBIDDEN);
        }
        return new Step(view);
    }

    /** One step, which reads from a single view. It keeps only the commits, because a slow watcher can block it. */
    private final class Step {
        private final RetainedCommits retained;
        private final long newestRevision;
        private final boolean isLoaded;
        private long bytes;
        private int commits;
        private boolean progressSent;

        Step(KeyspaceView view) {
            this.retained = view.retainedCommits();
            this.newestRevision = view.revision();
            this.isLoaded = view.isLoaded();
        }

        Result searchRecentCommits() throws IOException {
            if (watcher.next() > newestRevision) {
                return Result.DONE;
            }
            if (isForgotten(watcher.next())) {
                return cut();
            }
            while (watcher.next() <= newestRevision) {
                if (isEnough()) {
                    return Result.MORE;
                }
                send(watcher.next());
            }
            return Result.DONE;
        }

        Result sendListed() throws IOException {
            for (; sentCount < taken.count(); sentCount++) {
                var revision = taken.revision(sentCount);
                if (revision < watcher.next()) {
                    continue;
                }
                if (isForgotten(revision)) {
                    return cut();
                }
                if (isEnough()) {
                    return Result.MORE;
                }
                send(revision);
            }
            return Result.DONE;
        }

        void sendProgressIfDue() throws IOException {
            if (watcher.isProgressDue()) {
                watcher.sink().progress(watcher.next() - 1);
                progressSent = true;
            }
        }

        void finish(LongSupplier nanoTime) throws IOException {
            if (bytes > 0 || progressSent) {
                watcher.sink().flush();
                watcher.wrote(progressSent, nanoTime.getAsLong());
            }
        }

        private boolean isForgotten(long revision) {
            return revision < retained.oldestRevision(watcher.filter().namespace(), keys);
        }

        private boolean isEnough() {
            return bytes >= STEP_BYTES || commits >= STEP_COMMITS;
        }

        private void send(long revision) throws IOException {
            var commit = retained.at(revision, watcher.filter().namespace(), keys);
            commits++;
            var events = new Matching(commit.iterator(), watcher.filter());
            if (events.hasNext()) {
                bytes += watcher.sink().commit(commit, events);
            }
            watcher.advanceTo(commit.revision() + 1);
        }

        private Result cut() throws IOException {
            if (isLoaded) {
                cuts.accept(CutReason.COMPACTED);
                watcher.sink().cut(CutReason.COMPACTED, watcher.next());
            } else {
                // Other nodes may still have the commits, and this reason makes every client resume there.
                watcher.sink().end(EndReason.NODE_STOPPING, watcher.next());
            }
            watcher.sink().flush();
            return Result.OVER;
        }
    }

    /** The events that a filter accepts. */
    private static final class Matching implements Iterator<ChangeEvent> {
        private final Iterator<ChangeEvent> events;
        private final WatchFilter filter;
        private @Nullable ChangeEvent next;

        Matching(Iterator<ChangeEvent> events, WatchFilter filter) {
            this.events = events;
            this.filter = filter;
        }

        @Override
        public boolean hasNext() {
            while (next == null && events.hasNext()) {
                var event = events.next();
                if (filter.matches(event)) {
                    next = event;
                }
            }
            return next != null;
        }

        @Override
        public ChangeEvent next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            var found = Objects.requireNonNull(next);
            next = null;
            return found;
        }
    }
}
