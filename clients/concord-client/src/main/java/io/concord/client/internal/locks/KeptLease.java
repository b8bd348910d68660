package io.concord.client.internal.locks;

import static io.concord.spi.Failures.cause;

import io.concord.client.Lease;
import io.concord.client.internal.call.Awaited;
import io.concord.client.internal.call.Failures;
import io.concord.client.internal.call.Waiting;
import io.concord.core.protocol.ErrorCode;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A lease that is renewed three times in its time to live. It is lost when no renewal has succeeded for two thirds of that time. */
public final class KeptLease implements Lease {
    private static final int RENEWALS = 3;
    private static final int PAUSES = 10;

    private final Coordinator coordinator;
    private final LockHost host;
    private final long id;
    private final Duration ttl;
    private final Duration third;
    private final Validity validity;
    private final Notice lost = new Notice();
    private final CompletableFuture<Void> revoked = new CompletableFuture<>();
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final AtomicBoolean isClosed = new AtomicBoolean();
    private volatile boolean isLost;
    private volatile boolean isOfOldCluster;
    private volatile String lastFailure = "the process was paused, or the cluster has not answered";

    private KeptLease(Coordinator coordinator, long id, Duration ttl, long sentNanos) {
        this.coordinator = coordinator;
        this.host = coordinator.host();
        this.id = id;
        this.ttl = ttl;
        this.third = ttl.dividedBy(RENEWALS);
        this.validity = new Validity(sentNanos, ttl, third);
    }

    /** Grants a lease. It is revoked if the caller gives up the future. */
    public static CompletableFuture<Lease> grantToCaller(Coordinator coordinator, Duration ttl) {
        var result = new Awaited<Lease>();
        grant(coordinator, ttl).whenComplete((lease, failure) -> {
            if (failure != null) {
                result.completeExceptionally(cause(failure));
            } else if (!result.complete(lease)) {
                lease.closeAsync();
            }
        });
        return result;
    }

    static CompletableFuture<KeptLease> grant(Coordinator coordinator, Duration ttl) {
        var host = coordinator.host();
        long sentNanos = host.nanoTime();
        return host.grantLease(ttl).thenApply(id -> {
            var lease = new KeptLease(coordinator, id, ttl, sentNanos);
            if (!coordinator.add(lease)) {
                lease.closeAsync();
            }
            lease.watch();
            host.after(sentNanos + lease.third.toNanos() - host.nanoTime(), lease::renew);
            return lease;
        });
    }

    @Override
    public long id() {
        return id;
    }

    Validity validity() {
        return validity;
    }

    @Override
    public Duration remaining() {
        long now = host.nanoTime();
        if (!validity.isSafe(now)) {
            lose("it was not renewed in time: " + lastFailure);
        }
        return isOver.get() ? Duration.ZERO : Duration.ofNanos(validity.endNanos() - now);
    }

    @Override
    public CompletableFuture<Void> lost() {
        return lost;
    }

    @Override
    public void close() {
        Waiting.quietly(closeAsync(), coordinator.timeout());
    }

    /** Revokes the lease. A leader that has it stops first. */
    CompletableFuture<?> closeAsync() {
        if (!isClosed.getAndSet(true)) {
            coordinator
                    .endTermsOf(id)
                    .thenCompose(stopped -> {
                        isOver.set(true);
                        validity.end();
                        coordinator.leaseEnded(this, "its lease was closed");
                        return isOfOldCluster
                                ? CompletableFuture.<Void>completedFuture(null)
                                : host.revokeLease(id).thenRun(() -> {});
                    })
                    .whenComplete((answer, failure) -> revoked.complete(null));
        }
        return revoked;
    }

    /** Renews the lease at once. Completes when the application has handled a loss, if there is one. */
    CompletableFuture<?> check(boolean mayAsk) {
        var renewal = isAlive() && mayAsk ? renewOnce() : CompletableFuture.completedFuture(false);
        return renewal.thenCompose(renewed -> isLost ? lost.handled() : CompletableFuture.completedFuture(null));
    }

    /** Loses the lease and never revokes it, because a new cluster gives its id to another client. */
    void forgetCluster() {
        isOfOldCluster = true;
        lose("the cluster was created again");
    }

    void lose(String reason) {
        if (!isOver.getAndSet(true)) {
            isLost = true;
            validity.end();
            host.log(Level.WARNING, "the lease " + id + " is lost, and with it its locks and entries: " + reason, null);
            coordinator.leaseEnded(this, "its lease is lost: " + reason);
            host.tell(lost::give);
        }
    }

    private void watch() {
        if (isAlive()) {
            host.after(validity.stopNanos() - host.nanoTime(), this::watch);
        }
    }

    private void renew() {
        if (isAlive()) {
            renewOnce().thenAccept(renewed -> {
                if (renewed) {
                    coordinator.verifyLocksOf(id);
                }
                host.after((renewed ? third : third.dividedBy(PAUSES)).toNanos(), this::renew);
            });
        }
    }

    /** Completes with whether the cluster has renewed the lease. */
    private CompletableFuture<Boolean> renewOnce() {
        var renewal = validity.sent(ttl, host.nanoTime());
        return host.keepLease(id, third).handle((answer, thrown) -> {
            long now = host.nanoTime();
            if (thrown != null) {
                validity.forget(renewal);
                failed(cause(thrown));
            } else if (isAlive()) {
                // Only while it is alive: a lease that was too late once stays lost, as its locks do.
                validity.confirm(
                        coordinator.safeguards().contains(Safeguard.COUNT_FROM_SENDING)
                                ? renewal
                                : validity.sent(ttl, now),
                        now);
            }
            return thrown == null;
        });
    }

    private void failed(Throwable failure) {
        lastFailure = String.valueOf(failure.getMessage());
        if (Failures.isRefusal(failure, ErrorCode.LEASE_NOT_FOUND)) {
            lose("the cluster has ended it");
        }
    }
}
