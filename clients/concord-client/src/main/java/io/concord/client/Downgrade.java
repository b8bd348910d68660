package io.concord.client;

import io.concord.core.model.CoordinationName;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Routes;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The queue of a lock for a caller that holds it alone and wants to share it without a gap. An entry cannot change without losing
 * its place. So the caller adds a shared one, which counts as granted once no other writer is before it. The caller then releases the
 * first entry.
 */
final class Downgrade extends RemoteQueue {
    private static final String SHARED = "shared";

    private final ConcordClient client;
    private final HeldLock exclusive;

    /** The id of the place whose entry is stored. */
    private volatile String joined = "";

    Downgrade(ConcordClient client, HeldLock exclusive) {
        super(client, "lock", Routes.LOCK, exclusive.name(), request -> request);
        this.client = client;
        this.exclusive = exclusive;
    }

    /** Does not wait in the cluster. While a writer is between the two entries, the answer is unclear, so it is asked for again. */
    @Override
    public CompletableFuture<Long> ask(LockState.Place place, Duration wait) {
        var key = prefix() + CoordinationName.encode(place.id());
        return join(place, key).thenCompose(stored -> places()).thenCompose(places -> {
            var own = places.stream().filter(entry -> entry.key().equals(key)).findFirst();
            boolean isContinuous =
                    own.isPresent() && places.stream().anyMatch(entry -> entry.revision() == exclusive.token());
            if (isContinuous && places.stream().noneMatch(entry -> isWriterBefore(entry, own.get()))) {
                return CompletableFuture.completedFuture(own.get().revision());
            }
            if (isContinuous && !wait.isZero()) {
                throw new IndeterminateException("a writer waits for the " + subject(), null);
            }
            return client.entries().deleteAsync(key).thenApply(deleted -> {
                throw new RefusedException(ErrorCode.LOCK_HELD.code(), "the " + subject() + " cannot be shared now");
            });
        });
    }

    private CompletableFuture<?> join(LockState.Place place, String key) {
        if (joined.equals(place.id())) {
            return CompletableFuture.completedFuture(null);
        }
        var ttl = place.leaseId() == 0 ? Ttl.of(place.ttlAfter(Duration.ZERO)) : Ttl.ofLease(place.leaseId());
        var put = new StoredTransaction(client, Namespace.DEFAULT, Optional.empty());
        put.ifAbsent(key).put(key, SHARED, ttl);
        return put.commitAsync(place.id()).thenRun(() -> joined = place.id());
    }

    private boolean isWriterBefore(Entry<String> entry, Entry<String> own) {
        return entry.revision() < own.revision()
                && entry.revision() != exclusive.token()
                && !entry.value().equals(SHARED);
    }
}
