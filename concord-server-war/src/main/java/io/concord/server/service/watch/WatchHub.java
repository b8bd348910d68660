package io.concord.server.service.watch;

import io.concord.core.state.KeyspaceView;
import io.concord.server.service.Caller;
import io.concord.server.service.NamedThreads;
import io.concord.server.service.RequestFailure;
import io.concord.server.service.WritingThreads;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.SocketTimeoutException;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs all watches of a node, from their first event to their last.
 *
 * <p>It sends progress events, because the server notices a lost client only when it writes. It checks tokens and rules against
 * the newest view, so a revocation from a snapshot counts like one from the log.
 */
public final class WatchHub implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(WatchHub.class.getName());

    private static final long TICK_MILLIS = 100;

    // Few, so that the threads that apply commands keep the processor. The pool grows while some are held.
    private static final int THREADS = 2;
    private static final long CLOSE_MILLIS = 2_000;

    private final Supplier<KeyspaceView> newest;
    private final WatchSettings settings;
    private final Consumer<CutReason> cuts;
    private final Clock clock;
    private final LongSupplier nanoTime;
    private final WatchPlaces places;
    private final Map<Watcher, Work> watchers = new ConcurrentHashMap<>();
    private final WritingThreads threads;
    private final Dispatcher dispatcher;
    private final ScheduledThreadPoolExecutor timer;
    private volatile boolean closed;

    public WatchHub(Supplier<KeyspaceView> newest, WatchSettings settings, Consumer<CutReason> cuts, Clock clock) {
        this(newest, settings, cuts, clock, System::nanoTime);
    }

    WatchHub(
            Supplier<KeyspaceView> newest,
            WatchSettings settings,
            Consumer<CutReason> cuts,
            Clock clock,
            LongSupplier nanoTime) {
        this.newest = newest;
        this.settings = settings;
        this.cuts = cuts;
        this.clock = clock;
        this.nanoTime = nanoTime;
        this.places = new WatchPlaces(settings.watchersMax(), settings.watchersPerIdentityMax());
        this.threads = new WritingThreads("concord-watch", THREADS, settings.watchersMax(), nanoTime);
        this.dispatcher = new Dispatcher(newest, this::wake);
        this.timer = new ScheduledThreadPoolExecutor(1, new NamedThreads("concord-watch-timer"));
    }

    public void start() {
        dispatcher.start();
        timer.scheduleWithFixedDelay(this::tickAgain, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Tells the hub that there may be a newer view. Never blocks. */
    public void signal() {
        dispatcher.signal();
    }

    /** Runs a task that may write to a client which does not read. */
    public void write(Runnable task) {
        threads.execute(task);
    }

    /** Returns the number of watches and of other requests that have a place. */
    public int count() {
        return places.taken();
    }

    /** Returns the caller of each open watch. */
    public Stream<Caller> callers() {
        return watchers.keySet().stream().map(Watcher::caller);
    }

    /** Ends the watches of the selected callers. Each client receives the reason, unless its connection accepts no data. */
    public void end(Predicate<Caller> callers, EndReason why) {
        for (var watcher : watchers.keySet()) {
            if (watcher.ended().isEmpty() && callers.test(watcher.caller())) {
                watcher.end(why);
                wake(watcher);
            }
        }
    }

    @Override
    public void close() {
        closed = true;
        end(caller -> true, EndReason.NODE_STOPPING);
        dispatcher.close();
        threads.close(CLOSE_MILLIS);
        // Only now: until here the timer replaced threads that are held.
        timer.shutdownNow();
    }

    /**
     * Reserves a place for {@link #open}, or for another request that waits for changes. A place that no watch uses must be
     * released.
     *
     * @param identity whose watches are counted together
     * @throws RequestFailure {@link io.concord.core.protocol.ErrorCode#TOO_MANY_REQUESTS} if no place is left
     */
    public WatchPlaces.Place reserve(Object identity) {
        return places.take(identity);
    }

    /** Begins a watch on a reserved place. {@code fromRevision} is the first revision that it receives. */
    void open(WatchFilter filter, WatchPermit permit, WatchSink sink, long fromRevision, WatchPlaces.Place place) {
        var watcher = new Watcher(filter, permit, sink, fromRevision);
        watchers.put(watcher, new Work(watcher, place));
        if (closed) {
            watcher.end(EndReason.NODE_STOPPING);
        }
        dispatcher.add(watcher);
        wake(watcher);
    }

    /** Runs {@link #tick} and catches its failures, because the timer would not call it again after one. */
    private void tickAgain() {
        try {
            tick();
        } catch (RuntimeException | Error e) {
            LOG.log(
                    Level.ERROR,
                    "a defect of the server interrupted the check of all watches; the check will be repeated",
                    e);
        }
    }

    /**
     * Does what is due: ends watches whose token expired or was revoked, or that the rules forbid, requests progress events, and
     * replaces threads that are held. It reads the state each time instead of waiting for a notification. So it does not matter
     * whether a command, a snapshot or a restart brought a revocation or a rule, or whether the watch existed before.
     */
    void tick() {
        var now = clock.instant();
        end(caller -> caller.hasExpired(now), EndReason.TOKEN_EXPIRED);
        // Takes the newest view for each caller: an older one may lack the signing key of a new token.
        end(caller -> caller.isRevoked(newest.get()), EndReason.TOKEN_REVOKED);
        endForbidden(newest.get());
        var nanos = nanoTime.getAsLong();
        for (var watcher : watchers.keySet()) {
            if (watcher.isSilent(nanos, settings.progressInterval().toNanos())) {
                watcher.requestProgress();
                wake(watcher);
            }
        }
        threads.replaceHeldThreads();
    }

    /** Ends watches that the rules forbid, however the rules came to change, and also if the watch began under older rules. */
    private void endForbidden(KeyspaceView view) {
        for (var watcher : watchers.keySet()) {
            if (watcher.ended().isEmpty() && !watcher.isAllowedBy(view)) {
                watcher.end(EndReason.FORBIDDEN);
                wake(watcher);
            }
        }
    }

    private void wake(Watcher watcher) {
        var work = watchers.get(watcher);
        if (work != null && watcher.wake()) {
            threads.execute(work);
        }
    }

    private void close(Watcher watcher) {
        var work = watchers.remove(watcher);
        if (work != null) {
            dispatcher.remove(watcher);
            work.place.release();
            watcher.sink().close();
        }
    }

    /** Runs the pump of one watcher, step by step, until there is nothing left to send. */
    private final class Work implements Runnable {
        private final Watcher watcher;
        private final WatchPlaces.Place place;
        private final Pump pump;

        Work(Watcher watcher, WatchPlaces.Place place) {
            this.watcher = watcher;
            this.place = place;
            this.pump = new Pump(watcher, newest, dispatcher::dispatched, cuts);
        }

        @Override
        public void run() {
            var result = step();
            if (result == Pump.Result.OVER) {
                close(watcher);
            } else if (result == Pump.Result.MORE || !watcher.rest()) {
                threads.execute(this);
            }
        }

        private Pump.Result step() {
            try {
                return pump.step(nanoTime);
            } catch (SocketTimeoutException e) {
                cuts.accept(CutReason.SLOW);
                LOG.log(Level.DEBUG, "a watch was closed because the client did not read its events");
            } catch (IOException e) {
                LOG.log(Level.DEBUG, "a watch ended because its connection failed", e);
            } catch (RuntimeException | Error e) {
                LOG.log(Level.ERROR, "a watch failed because of a defect of the server", e);
            }
            return Pump.Result.OVER;
        }
    }
}
