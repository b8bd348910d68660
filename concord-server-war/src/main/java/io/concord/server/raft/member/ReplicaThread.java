package io.concord.server.raft.member;

import io.concord.raft.replica.Replica;
import io.concord.raft.replica.ReplicaStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The thread of a {@link Replica}. It passes all waiting jobs to the replica and then settles them together, so that one sync of
 * the disk serves all of them. It also tells the replica the time. If its queue is full, a job is refused; the caller never
 * waits. A second thread calls {@link Replica#keepAlive}.
 */
final class ReplicaThread implements AutoCloseable {
    private static final int QUEUED_MAX = 65_536;
    private static final int BATCH_MAX = 8_192;
    private static final long STOP_TIMEOUT_MILLIS = 10_000;

    /** How long a leader waits for the next command, whose entry would report the commit of the last one. */
    private static final long REPORT_MILLIS = 1;

    /** A job on the thread; {@code now} is the time of {@link #nowMillis}, plus all skipped time. */
    interface Job {
        void run(Replica replica, long now);
    }

    private final Queue<Job> own = new ConcurrentLinkedQueue<>();
    private final BlockingQueue<Job> queue = new ArrayBlockingQueue<>(QUEUED_MAX);
    private final AtomicLong skippedMillis = new AtomicLong();
    private final Thread thread;
    private final Thread keepAlive;
    private final long tickMillis;
    private final LongConsumer onApplied;
    private final Consumer<ReplicaStatus> onStatus;
    private final FailStop failStop;
    private volatile @Nullable Replica replica;
    private volatile boolean stopping;
    private volatile long turnedMillis = nowMillis();

    /**
     * Creates the thread; {@link #start} starts it.
     *
     * @param onApplied receives the index of the newest applied entry, on this thread
     * @param onStatus receives the status whenever role, leader or term has changed, on this thread
     */
    ReplicaThread(
            String name, long tickMillis, LongConsumer onApplied, Consumer<ReplicaStatus> onStatus, FailStop failStop) {
        this.onApplied = onApplied;
        this.tickMillis = tickMillis;
        this.onStatus = onStatus;
        this.failStop = failStop;
        this.thread = new Thread(this::run, name);
        this.thread.setDaemon(true);
        this.keepAlive = new Thread(this::keepAlive, name + "-keep-alive");
        this.keepAlive.setDaemon(true);
    }

    void start(Replica started) {
        replica = started;
        turnedMillis = nowMillis();
        thread.start();
        keepAlive.start();
    }

    /**
     * Queues a job.
     *
     * @return false if the job will not run: the queue is full, or the thread has stopped or is about to
     */
    boolean offer(Job job) {
        return takesJobs() && queue.offer(job);
    }

    boolean takesJobs() {
        return !stopping && failStop.reason().isEmpty();
    }

    /** Queues a job of the replica itself, which must not be lost. There are few, so their number is not limited. */
    void execute(Job job) {
        own.add(job);
    }

    /** Queues a job that must not be lost, because its news comes only once, and wakes the thread. */
    void offerAlways(Job job) {
        execute(job);
        queue.offer((unused, now) -> {});
    }

    /** Moves the replica's clock ahead, for all jobs that are queued after this call. */
    void skip(long millis) {
        skippedMillis.addAndGet(millis);
    }

    /** Returns how long the current turn has taken so far. While the disk answers, the thread completes many turns a second. */
    long standstillMillis() {
        return nowMillis() - turnedMillis;
    }

    boolean isStopping() {
        return stopping;
    }

    int waiting() {
        return queue.size();
    }

    /** Stops the thread after the current batch. */
    @Override
    public void close() {
        stopping = true;
        queue.offer((unused, now) -> {});
        try {
            thread.join(STOP_TIMEOUT_MILLIS);
            LockSupport.unpark(keepAlive);
            keepAlive.join(STOP_TIMEOUT_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    static long nowMillis() {
        return System.nanoTime() / 1_000_000;
    }

    long replicaMillis() {
        return nowMillis() + skippedMillis.get();
    }

    private void run() {
        var member = Objects.requireNonNull(replica, "start sets the replica");
        var batch = new ArrayList<Job>();
        var ticked = replicaMillis();
        var moved = ticked;
        var mayHaveCommits = false;
        try {
            onApplied.accept(member.status().appliedIndex());
            while (takesJobs()) {
                take(batch, mayHaveCommits ? REPORT_MILLIS : Math.max(1, ticked + tickMillis - replicaMillis()));
                var now = replicaMillis();
                if (batch.isEmpty() || now - moved > REPORT_MILLIS) {
                    member.reportCommits();
                }
                mayHaveCommits = !batch.isEmpty() && member.status().leads();
                for (var job : batch) {
                    job.run(member, now);
                }
                batch.clear();
                for (var job = own.poll(); job != null; job = own.poll()) {
                    job.run(member, now);
                }
                if (now - ticked >= tickMillis) {
                    ticked = now;
                    member.tick(now);
                }
                var before = member.status();
                member.answerBeforeSync(now);
                var answered = member.status();
                report(before, answered);
                member.settle(now);
                var after = member.status();
                if (after.lastIndex() != before.lastIndex() || after.commitIndex() != before.commitIndex()) {
                    moved = now;
                }
                report(answered, after);
                turnedMillis = nowMillis();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            failStop.fail("consensus or storage failed", e);
        } finally {
            stopping = true;
        }
    }

    private void keepAlive() {
        var member = Objects.requireNonNull(replica, "start sets the replica");
        try {
            while (takesJobs()) {
                member.keepAlive(standstillMillis());
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(member.keepAliveMillis()));
            }
        } catch (RuntimeException | Error e) {
            failStop.fail("sending a keep-alive failed", e);
        }
    }

    private void take(List<Job> batch, long waitMillis) throws InterruptedException {
        var first = queue.poll(waitMillis, TimeUnit.MILLISECONDS);
        if (first != null) {
            batch.add(first);
            queue.drainTo(batch, BATCH_MAX);
        }
    }

    private void report(ReplicaStatus before, ReplicaStatus after) {
        if (before.appliedIndex() != after.appliedIndex()) {
            onApplied.accept(after.appliedIndex());
        }
        if (before.term() != after.term()
                || before.role() != after.role()
                || !Objects.equals(before.leader(), after.leader())) {
            onStatus.accept(after);
        }
    }
}
