package io.concord.client.internal.locks;

import io.concord.client.Concord;
import io.concord.client.ConcordException;
import io.concord.client.HeldLock;
import io.concord.client.LeaderListener;
import io.concord.client.RefusedException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** An application that uses the client's real locks and candidates at random, and tells the {@link Witness} what it hears. */
final class SimulatedApplication {
    static final String LOCK = "nightly";
    static final String ELECTION = "scheduler";

    private final SimulatedTime time;
    private final SimulatedProcess process;
    private final Witness witness;
    private final Coordinator coordinator;
    private final Claim.Lifetime session;
    private final Lock threadLock;
    private final List<Witness.Tenure> locks = new ArrayList<>();
    private final List<Witness.Tenure> terms = new ArrayList<>();
    private final List<Campaign> campaigns = new ArrayList<>();
    private final List<Runnable> endings = new ArrayList<>();

    /** The lock of each call that the thread has not unlocked, the newest first. */
    private final Deque<Witness.Tenure> ofThread = new ArrayDeque<>();

    private Witness.@Nullable Tenure acquired;
    private boolean isThreadBusy;

    SimulatedApplication(SimulatedTime time, SimulatedProcess process, Witness witness, Set<Safeguard> safeguards) {
        this.time = time;
        this.process = process;
        this.witness = witness;
        this.coordinator = new Coordinator(process, Duration.ZERO, safeguards);
        this.session = new Claim.Lifetime.Leased(coordinator::session);
        this.threadLock = new ThreadLocks(safeguards).lock(new BlockingSource(), LOCK, false);
    }

    SimulatedProcess process() {
        return process;
    }

    void act() {
        time.<Runnable>oneOf(List.of(
                        this::acquire,
                        this::acquire,
                        this::look,
                        this::look,
                        this::extend,
                        this::release,
                        this::release,
                        this::lockOnThread,
                        this::lockOnThread,
                        this::unlockOnThread,
                        this::campaign,
                        this::resign))
                .run();
    }

    /** Asks for a lock once, and completes with whether it was free. */
    CompletableFuture<Boolean> probe(String name) {
        return claim(name, session, Duration.ZERO).handle((lock, failure) -> lock != null);
    }

    private CompletableFuture<HeldLock> claim(String name, Claim.Lifetime lifetime, Duration wait) {
        return new Claim(coordinator, process.queue(name), lifetime, wait).begin();
    }

    private Duration someWait() {
        return Duration.ofMillis(time.percent(30) ? 0 : time.between(1, 90_000));
    }

    private void acquire() {
        var ttl = Duration.ofMillis(time.between(500, 20_000));
        boolean isLeased = time.percent(60);
        var request = claim(LOCK, isLeased ? session : new Claim.Lifetime.Fixed(ttl), someWait());
        CompletableFuture<?> stage = request.thenAccept(lock -> {
            if (lock != null) {
                witness.require(
                        isLeased || lock.remaining().compareTo(ttl) <= 0,
                        "rule 4: a lock of " + ttl + " lasts " + lock.remaining());
                locks.add(got(lock, isLeased));
            }
        });
        var last = time.percent(50) ? stage : stage.thenRun(() -> {});
        var giveUp = time.<Runnable>oneOf(List.of(
                () -> request.cancel(true),
                () -> request.completeExceptionally(new TimeoutException()),
                () -> request.complete(null),
                () -> last.completeExceptionally(new TimeoutException())));
        endings.add(giveUp);
        if (time.percent(50)) {
            process.run(time.between(0, time.percent(50) ? 40 : 20_000), giveUp);
        }
    }

    private Witness.Tenure got(HeldLock lock, boolean isLeased) {
        var tenure = witness.got(process, lock, false, isLeased);
        lock.lost().thenRun(() -> {
            if (isLeased && !coordinator.isClosed()) {
                witness.lost(tenure);
            }
        });
        if (coordinator.isClosed() && isLeased) {
            tenure.done();
        }
        return tenure;
    }

    private void look() {
        locks.forEach(Witness.Tenure::look);
        terms.forEach(Witness.Tenure::look);
    }

    private void extend() {
        for (var tenure : locks) {
            try {
                var extended = tenure.lock().extendAsync(Duration.ofMillis(time.between(100, 30_000)));
                tenure.forgetPromise();
                extended.thenRun(tenure::look);
            } catch (IllegalStateException e) {
                // The lock has a lease.
            }
        }
    }

    private void release() {
        if (!locks.isEmpty()) {
            var tenure = locks.remove(0);
            tenure.done();
            tenure.lock().closeAsync();
        }
    }

    private void lockOnThread() {
        if (isThreadBusy || !time.mayWait()) {
            return;
        }
        isThreadBusy = true;
        try {
            acquired = null;
            if (threadLock.tryLock(someWait().toMillis() / 10, TimeUnit.MILLISECONDS)) {
                ofThread.push(Objects.requireNonNullElseGet(acquired, ofThread::element));
                if (acquired == null) {
                    ofThread.element().toldHeld("a reentrant tryLock");
                }
            }
        } catch (ConcordException | InterruptedException e) {
            // The thread has not got the lock.
        }
        isThreadBusy = false;
    }

    private void unlockOnThread() {
        if (isThreadBusy || ofThread.isEmpty()) {
            return;
        }
        isThreadBusy = true;
        var tenure = ofThread.pop();
        if (!ofThread.contains(tenure)) {
            tenure.done();
        }
        try {
            threadLock.unlock();
        } catch (RefusedException e) {
            // The lock was lost.
        }
        isThreadBusy = false;
    }

    private void campaign() {
        if (campaigns.size() < 2) {
            var leader = new Leader(time.percent(50));
            var campaign = new Campaign(
                    coordinator,
                    process.queue(ELECTION),
                    session,
                    leader.isPaired ? leader : new Term.Unpaired(leader::start));
            campaigns.add(campaign);
            campaign.begin();
        }
    }

    private void resign() {
        if (time.percent(50) && !terms.isEmpty()) {
            terms.get(0).lock().closeAsync();
        } else if (!campaigns.isEmpty()) {
            campaigns.remove(0).end();
        }
    }

    /** Closes the client as {@link Concord#close} does. */
    void closeClient() {
        locks.forEach(Witness.Tenure::done);
        ofThread.forEach(Witness.Tenure::done);
        Optional.ofNullable(acquired).ifPresent(Witness.Tenure::done);
        coordinator
                .endTerms()
                .thenCompose(stopped -> coordinator.endLeases())
                .whenComplete((ended, failure) -> process.disconnect());
    }

    /** Gives up all requests and closes all locks and candidacies. The client stays open, and renews its lease. */
    void finish() {
        endings.forEach(Runnable::run);
        campaigns.forEach(Campaign::end);
        while (!locks.isEmpty()) {
            release();
        }
        while (!ofThread.isEmpty() && !isThreadBusy) {
            unlockOnThread();
        }
    }

    /** Work whose start and stop can be slow, and can throw. */
    private final class Leader implements LeaderListener {
        private final boolean isPaired;
        private Witness.@Nullable Tenure term;

        Leader(boolean isPaired) {
            this.isPaired = isPaired;
        }

        @Override
        public void start(HeldLock leadership) {
            var started = witness.got(process, leadership, true, true);
            term = started;
            terms.add(started);
            if (!isPaired) {
                leadership.lost().thenRun(() -> stop(started));
            }
            misbehave();
        }

        @Override
        public void stop() {
            stop(Objects.requireNonNull(term));
        }

        private void stop(Witness.Tenure ended) {
            ended.noticed();
            try {
                misbehave();
            } finally {
                ended.done();
                terms.remove(ended);
            }
        }

        private void misbehave() {
            if (time.percent(40)) {
                process.work(time.between(1, time.percent(30) ? 45_000 : 3_000), time.percent(70));
            }
            if (time.percent(15)) {
                throw new IllegalStateException("the application fails");
            }
        }
    }

    /** Returns only complete futures, because the simulation has one thread, which {@link ThreadLocks} would block. */
    private final class BlockingSource implements ThreadLocks.Source {
        @Override
        public CompletableFuture<HeldLock> acquire(String name, boolean shared, Duration wait) {
            return awaited(claim(name, session, wait).thenApply(lock -> {
                acquired = got(lock, true);
                return (HeldLock) Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {HeldLock.class},
                        (proxy, method, arguments) -> method.getName().equals("closeAsync")
                                ? awaited(lock.closeAsync())
                                : method.invoke(lock, arguments));
            }));
        }

        @Override
        public CompletableFuture<HeldLock> share(HeldLock exclusive, boolean mayWait) {
            throw new UnsupportedOperationException("the simulation has no readers");
        }

        private <T> CompletableFuture<T> awaited(CompletableFuture<T> future) {
            process.await(future::isDone);
            return future;
        }
    }
}
