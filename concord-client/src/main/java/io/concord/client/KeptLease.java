package io.concord.client;

import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Routes;
import io.concord.jcache.transport.Request;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A lease that is renewed three times in its time to live. It counts as lost when no renewal has succeeded for two thirds of that
 * time, measured from when the last successful one was sent. The cluster counts from a later moment.
 */
final class KeptLease implements Lease, ConcordClient.Expiring {
    private static final int RENEWALS = 3;
    private static final int PAUSES = 10;

    private final ConcordClient client;
    private final long id;
    private final Duration ttl;
    private final Duration third;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final Set<Dependent> dependents = ConcurrentHashMap.newKeySet();
    private final Registrations.Open registration;
    private volatile long renewedNanos;
    private volatile boolean over;
    private volatile boolean isLost;

    /** A lock that ends with the lease. */
    interface Dependent {
        /** Returns the prefix of the key that the lock has in the store. */
        String prefix();

        /** Called when the lease, and with it the lock, is lost. */
        void lose();

        /** Completes when the application was told of a loss; at once if there is none. */
        CompletableFuture<Void> told();
    }

    private KeptLease(ConcordClient client, long id, Duration ttl, long sentNanos) {
        this.client = client;
        this.id = id;
        this.ttl = ttl;
        this.third = ttl.dividedBy(RENEWALS);
        this.renewedNanos = sentNanos;
        this.registration = client.openLeases().add(this::end);
    }

    /** Grants a lease to a caller, who may cancel the future. */
    static CompletableFuture<Lease> grantToCaller(ConcordClient client, Duration ttl) {
        var granted = grant(client, ttl);
        var result = granted.<Lease>thenApply(lease -> lease);
        result.whenComplete((lease, failure) -> {
            if (result.isCancelled()) {
                granted.thenAccept(unused -> unused.registration.end());
            }
        });
        return result;
    }

    static CompletableFuture<KeptLease> grant(ConcordClient client, Duration ttl) {
        long sentNanos = client.nanoTime();
        return client.write(new DataOperation.GrantLease(ttl.toMillis())).thenApply(outcome -> {
            var lease = new KeptLease(client, ((DataOutcome.LeaseAlive) outcome).leaseId(), ttl, sentNanos);
            client.expiring().add(lease);
            lease.awaitLoss();
            client.later(lease.third, lease::renew);
            return lease;
        });
    }

    @Override
    public long id() {
        return id;
    }

    @Override
    public Duration remaining() {
        var left = ttl.minusNanos(client.nanoTime() - renewedNanos);
        return over || left.isNegative() ? Duration.ZERO : left;
    }

    @Override
    public CompletableFuture<Void> lost() {
        return lost;
    }

    @Override
    public void close() {
        registration.close();
    }

    /** Adds a lock that ends with this lease. Notifies it at once if the lease has ended. */
    void add(Dependent dependent) {
        dependents.add(dependent);
        if (over) {
            dependent.lose();
        }
    }

    void remove(Dependent dependent) {
        dependents.remove(dependent);
    }

    @Override
    public CompletableFuture<?> check(boolean mayAsk) {
        if (remaining().compareTo(third) <= 0) {
            lose();
        }
        var renewal = mayAsk && !over ? renewOnce() : CompletableFuture.completedFuture(false);
        return renewal.thenCompose(renewed -> isLost ? told() : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> told() {
        return CompletableFuture.allOf(
                Stream.concat(Stream.of(lost), dependents.stream().map(Dependent::told))
                        .toArray(CompletableFuture<?>[]::new));
    }

    private void renew() {
        if (over) {
            return;
        }
        renewOnce().thenAccept(renewed -> {
            if (renewed) {
                checkDependents();
            }
            client.later(renewed ? third : third.dividedBy(PAUSES), this::renew);
        });
    }

    /** Completes with whether the cluster has renewed the lease. */
    private CompletableFuture<Boolean> renewOnce() {
        long sentNanos = client.nanoTime();
        return client.connection()
                .write(new DataOperation.KeepLease(id), third)
                .handle((reply, failure) -> {
                    if (failure == null) {
                        renewedNanos = sentNanos;
                    } else if (RefusedException.is(Waiting.causeOf(failure), ErrorCode.LEASE_NOT_FOUND)) {
                        lose();
                    }
                    return failure == null;
                })
                .toCompletableFuture();
    }

    /** Finds out whether another client has released a lock that ends with this lease. */
    private void checkDependents() {
        var before = List.copyOf(dependents);
        if (before.isEmpty()) {
            return;
        }
        client.ask(Request.get("lease " + id, Routes.LEASES + "/" + id)).thenAccept(lease -> {
            var keys = lease.get("entries").elements().stream()
                    .map(entry -> entry.get("key").text())
                    .toList();
            before.stream()
                    .filter(dependent -> keys.stream().noneMatch(key -> key.startsWith(dependent.prefix())))
                    .forEach(Dependent::lose);
        });
    }

    private void awaitLoss() {
        var left = remaining().minus(third);
        if (left.isNegative() || left.isZero()) {
            lose();
        } else {
            client.later(left, this::awaitLoss);
        }
    }

    void lose() {
        if (!over) {
            isLost = true;
            over = true;
            client.expiring().remove(this);
            dependents.forEach(Dependent::lose);
            client.complete(lost);
        }
    }

    private CompletableFuture<?> end() {
        over = true;
        client.expiring().remove(this);
        dependents.forEach(Dependent::lose);
        return client.write(new DataOperation.RevokeLease(id));
    }
}
