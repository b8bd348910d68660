package io.concord.server.raft.member;

import io.concord.raft.consensus.Envelope;
import io.concord.raft.replica.Host;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Connects a replica to the channel, the threads, the operator's log and the observer. */
final class ReplicaHost implements Host {
    private static final System.Logger LOG = System.getLogger(ReplicaHost.class.getName());

    private final Consumer<Envelope> wire;
    private final Executor background;
    private final ReplicaThread thread;
    private final FailStop failStop;
    private final MemberObserver observer;
    private final NoticeLimit notices = new NoticeLimit();

    ReplicaHost(
            Consumer<Envelope> wire,
            Executor background,
            ReplicaThread thread,
            FailStop failStop,
            MemberObserver observer) {
        this.wire = wire;
        this.background = background;
        this.thread = thread;
        this.failStop = failStop;
        this.observer = observer;
    }

    @Override
    public void send(Envelope envelope) {
        wire.accept(envelope);
    }

    @Override
    public void inBackground(Runnable job) {
        background.execute(() -> {
            try {
                job.run();
            } catch (RuntimeException | Error e) {
                fail("a background job failed", e);
            }
        });
    }

    /** Relies on an executor with one thread. */
    @Override
    public void awaitBackground() {
        var idle = new CompletableFuture<Boolean>();
        background.execute(() -> idle.complete(true));
        while (!idle.isDone() && !thread.isStopping()) {
            idle.copy().completeOnTimeout(false, 1, TimeUnit.SECONDS).join();
        }
    }

    @Override
    public void onReplicaThread(Runnable job) {
        thread.execute((replica, now) -> job.run());
    }

    @Override
    public void notice(String text) {
        if (notices.isNew(text)) {
            LOG.log(Level.INFO, text);
        }
    }

    @Override
    public void warn(String text) {
        LOG.log(Level.WARNING, text);
    }

    @Override
    public void digest(long index, byte[] digest) {
        observer.digest(index, digest);
    }

    @Override
    public void snapshotCreated(long index) {
        observer.snapshotCreated(index);
    }

    @Override
    public void snapshotInstalled(long index, String from) {
        notice("installed the snapshot up to index " + index + " from " + from);
        observer.snapshotInstalled(index, from);
    }

    @Override
    public void fail(String what, Throwable cause) {
        failStop.fail(what, cause);
    }
}
