package io.concord.client;

import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.QueryParameters;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A lock that this client holds, with a lease or until its own time to live is over. */
final class Holding implements HeldLock, KeptLease.Dependent, ConcordClient.Expiring {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final ConcordClient client;
    private final LockQueue queue;
    private final long token;
    private final String fence;
    private final @Nullable KeptLease lease;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final CompletableFuture<Void> over = new CompletableFuture<>();

    /** When the lock may end; without a lease. */
    private volatile long endNanos;

    private volatile boolean isLost;

    // Guarded by this.
    private Runnable alarm = () -> {};
    private @Nullable CompletableFuture<Boolean> closing;

    /**
     * @param answer of the cluster, which has given the lock to this client
     * @param endNanos when the lock may end, if it has no lease
     */
    Holding(ConcordClient client, LockQueue queue, Json answer, @Nullable KeptLease lease, long endNanos) {
        this.client = client;
        this.queue = queue;
        this.token = answer.get("token").number();
        this.fence = answer.get("fence").text();
        this.lease = lease;
        this.endNanos = endNanos;
    }

    /** Begins to watch for the loss of the lock. */
    void begin() {
        client.expiring().add(this);
        over.thenRun(() -> client.expiring().remove(this));
        if (lease == null) {
            awaitEnd();
        } else {
            lease.add(this);
        }
    }

    @Override
    public String name() {
        return queue.name();
    }

    @Override
    public long token() {
        return token;
    }

    @Override
    public String fence() {
        return fence;
    }

    @Override
    public String prefix() {
        return queue.prefix();
    }

    @Override
    public Duration remaining() {
        return over.isDone() ? Duration.ZERO : left();
    }

    /** Returns for how long the cluster certainly keeps the lock, even if the caller has lost or closed it. */
    private Duration left() {
        if (lease != null) {
            return lease.remaining();
        }
        return Duration.ofNanos(Math.max(endNanos - client.nanoTime(), 0));
    }

    @Override
    public CompletableFuture<Void> lost() {
        return lost;
    }

    /** Returns a future that completes when the lock is lost or closed. */
    CompletableFuture<Void> over() {
        return over;
    }

    @Override
    public void lose() {
        if (over.complete(null)) {
            isLost = true;
            client.complete(lost);
        }
    }

    @Override
    public CompletableFuture<?> check(boolean mayAsk) {
        if (lease == null) {
            awaitEnd();
        }
        var isQueued = mayAsk && !over.isDone()
                ? client.entries()
                        .listAsync(prefix())
                        .thenApply(places -> places.stream().anyMatch(place -> place.revision() == token))
                : CompletableFuture.completedFuture(true);
        return isQueued.thenCompose(queued -> {
            if (!queued) {
                lose();
            }
            return told();
        });
    }

    @Override
    public CompletableFuture<Void> told() {
        return isLost ? lost.copy() : CompletableFuture.completedFuture(null);
    }

    private synchronized void awaitEnd() {
        alarm.run();
        var left = remaining();
        if (left.isZero()) {
            lose();
        } else {
            var connection = client.connection();
            alarm = connection
                    .timer()
                    .after(left.toNanos(), () -> connection.callbacks().execute(this::awaitEnd));
        }
    }

    @Override
    public CompletableFuture<Void> extendAsync(Duration ttl) {
        if (lease != null) {
            throw new IllegalStateException(queue.subject() + " has a lease, which the client renews");
        }
        long sentNanos = client.nanoTime();
        long nextNanos = sentNanos + ttl.toNanos();
        if (nextNanos - endNanos < 0) {
            endNanos = nextNanos;
        }
        return client.ask(queue.post().with(QueryParameters.TOKEN, token).with(QueryParameters.TTL, ttl))
                .whenComplete((answer, failure) -> {
                    if (failure == null) {
                        endNanos = nextNanos;
                    } else if (RefusedException.is(Waiting.causeOf(failure), ErrorCode.LOCK_LOST)) {
                        lose();
                    }
                    awaitEnd();
                })
                .thenApply(answer -> null);
    }

    @Override
    public void close() {
        Waiting.quietly(closeAsync(), client.timeout());
    }

    @Override
    public synchronized CompletableFuture<Boolean> closeAsync() {
        if (closing == null) {
            closing = new CompletableFuture<>();
            over.complete(null);
            alarm.run();
            release(closing);
        }
        return closing;
    }

    /** Releases the lock, and tries again until the cluster has answered or the lock has ended. */
    private void release(CompletableFuture<Boolean> released) {
        client.connection()
                .send(queue.delete().with(QueryParameters.TOKEN, token))
                .whenComplete((deleted, failure) -> {
                    if (failure == null) {
                        released.complete(!deleted.equals("0"));
                    } else {
                        released.completeExceptionally(Waiting.causeOf(failure));
                        if (!(Waiting.causeOf(failure) instanceof RefusedException) && !left().isZero()) {
                            client.later(PAUSE, () -> release(released));
                            return;
                        }
                    }
                    if (lease != null) {
                        lease.remove(this);
                    }
                });
    }
}
