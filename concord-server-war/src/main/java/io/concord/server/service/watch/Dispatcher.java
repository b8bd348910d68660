package io.concord.server.service.watch;

import io.concord.core.state.KeyspaceView;
import java.util.HashSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The single thread that examines all commits and wakes the watchers that they concern. {@link #signal} tells it that there are
 * new commits and never blocks. The busier the store, the more commits it examines at once. A watcher is then woken once for many
 * commits, and the threads that apply commands keep the processor.
 */
final class Dispatcher implements AutoCloseable {
    /** Pause after a quiet round. */
    private static final long PAUSE_NANOS = 1_000_000;

    /** Pause after a busy round: the longest delay that it adds to an event. */
    private static final long BUSY_PAUSE_NANOS = 10_000_000;

    /** Number of commits since the last pause above which the store counts as busy. */
    private static final int BUSY_COMMITS = 8;

    /** Largest number of commits in one round. A new watcher waits for one round at most. */
    private static final int ROUND_COMMITS = 1_000;

    private final Supplier<KeyspaceView> newest;
    private final Consumer<Watcher> wake;
    private final WatchIndex index = new WatchIndex();
    private final AtomicBoolean signalled = new AtomicBoolean();
    private final Thread thread;
    private volatile boolean watched;
    private volatile boolean idle;
    private volatile long dispatched;
    private volatile boolean closed;

    /** @param wake called with every watcher that an event concerns; has its {@link Pump} run */
    Dispatcher(Supplier<KeyspaceView> newest, Consumer<Watcher> wake) {
        this.newest = newest;
        this.wake = wake;
        this.thread = new Thread(this::run, "concord-watch-dispatcher");
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /**
     * Tells the dispatcher that there may be a newer view. The thread that applies commands calls this: it costs almost nothing
     * unless the dispatcher sleeps.
     */
    void signal() {
        if (watched && !signalled.get() && signalled.compareAndSet(false, true) && idle) {
            LockSupport.unpark(thread);
        }
    }

    /** Adds a watcher. From now on it is woken for every commit after {@link #dispatched} that concerns it. */
    synchronized void add(Watcher watcher) {
        if (index.isEmpty()) {
            dispatched = newest.get().revision();
        }
        index.add(watcher);
        watched = true;
        // A signal for a commit since that view was ignored while nothing was watched.
        signal();
    }

    synchronized void remove(Watcher watcher) {
        index.remove(watcher);
        watched = !index.isEmpty();
    }

    /** Returns the revision up to which all watchers have been woken for everything that concerns them. */
    long dispatched() {
        return dispatched;
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }

    private void run() {
        while (!closed) {
            awaitSignal();
            LockSupport.parkNanos(this, rounds() > BUSY_COMMITS ? BUSY_PAUSE_NANOS : PAUSE_NANOS);
        }
    }

    private void awaitSignal() {
        idle = true;
        while (!signalled.get() && !closed) {
            LockSupport.park(this);
        }
        idle = false;
        signalled.set(false);
    }

    /** Examines all new commits and returns their number. */
    private long rounds() {
        long looked = 0;
        while (!closed) {
            int round = round();
            looked += round;
            if (round < ROUND_COMMITS) {
                break;
            }
            // Gives other threads a chance to take the lock.
            Thread.onSpinWait();
        }
        return looked;
    }

    /** Examines new commits, up to a limit, and returns their number. Tests call this without the thread. */
    synchronized int round() {
        var view = newest.get();
        if (index.isEmpty() || dispatched >= view.revision()) {
            return 0;
        }
        if (dispatched + 1 < view.retainedCommits().oldestRevision()) {
            // Too far behind to know which watchers are concerned. Each searches the recent commits, and is cut
            // if it needs a missing one.
            index.forEach(watcher -> {
                watcher.backlog().addEverything();
                wake.accept(watcher);
            });
            dispatched = view.revision();
            return 0;
        }
        return dispatch(view);
    }

    private int dispatch(KeyspaceView view) {
        var concerned = new HashSet<WatchGroup>();
        var looked = 0;
        var last = dispatched;
        while (last < view.revision()) {
            var commit = view.retainedCommits().at(last + 1);
            for (var event : commit) {
                index.find(event, group -> {
                    if (group.note(event, commit.revision())) {
                        concerned.add(group);
                    }
                });
            }
            last = commit.revision();
            if (++looked == ROUND_COMMITS) {
                break;
            }
        }
        concerned.forEach(group -> group.wakeWatchers(wake));
        dispatched = last;
        return looked;
    }
}
