package io.concord.server.raft.node;

import io.concord.server.service.NamedThreads;
import io.concord.server.service.WritingThreads;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads of a node. Concord's own work runs on them, so that it does not occupy JGroups' threads for long. */
final class RaftThreads implements AutoCloseable {
    private static final int COMPLETION_THREADS = 8;

    /** The number of threads that write answers. More are added while slow readers hold some of them. */
    private static final int ANSWER_THREADS = 64;

    private static final long HELD_CHECK_MILLIS = 100;

    private final ThreadPoolExecutor completions;
    private final WritingThreads answers;
    private final ScheduledThreadPoolExecutor timers;
    private final PeriodicJobs periodicJobs;

    /**
     * @param requestsInFlightMax limits the tasks that wait for a completion thread, and the threads that slow readers can hold
     */
    RaftThreads(int requestsInFlightMax) {
        // Each request in flight needs a few tasks at most. A command from a peer counts as one of the peer's requests.
        this.completions = pool("concord-completion", COMPLETION_THREADS, requestsInFlightMax * 16);
        this.answers = new WritingThreads("concord-answer", ANSWER_THREADS, requestsInFlightMax, System::nanoTime);
        this.timers = timer("concord-timer");
        this.periodicJobs = new PeriodicJobs(timer("concord-pulse"));
        // Not on the pulse, which stops before the last answers are written.
        new PeriodicJobs(timers).every(HELD_CHECK_MILLIS, "answers", answers::replaceHeldThreads);
    }

    Executor completions() {
        return completions;
    }

    /** Returns the threads for callbacks of finished requests, which may take a while. */
    Executor answers() {
        return answers;
    }

    ScheduledThreadPoolExecutor timers() {
        return timers;
    }

    PeriodicJobs periodicJobs() {
        return periodicJobs;
    }

    @Override
    public void close() {
        periodicJobs.stop();
        timers.shutdownNow();
        completions.shutdown();
        answers.close();
    }

    private static ThreadPoolExecutor pool(String name, int threads, int queued) {
        var pool = new ThreadPoolExecutor(
                threads,
                threads,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(queued),
                new NamedThreads(name),
                new ThreadPoolExecutor.CallerRunsPolicy());
        // Starts all threads now and keeps them. Later the system may have no thread left, and that must not stop a
        // node.
        pool.prestartAllCoreThreads();
        return pool;
    }

    private static ScheduledThreadPoolExecutor timer(String name) {
        var timer = new ScheduledThreadPoolExecutor(1, new NamedThreads(name));
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }
}
