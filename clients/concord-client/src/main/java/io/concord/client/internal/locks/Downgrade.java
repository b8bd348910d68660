package io.concord.client.internal.locks;

import io.concord.client.Entry;
import io.concord.client.HeldLock;
import io.concord.client.IndeterminateException;
import io.concord.client.RefusedException;
import io.concord.client.internal.call.Calls;
import io.concord.client.internal.call.TimeToLive;
import io.concord.client.internal.call.WriteHeaders;
import io.concord.client.internal.entries.StoredTransaction;
import io.concord.core.model.CoordinationName;
import io.concord.core.model.Namespace;
import io.concord.core.protocol.ErrorCode;
import io.concord.core.protocol.Routes;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * The queue of a lock for a caller that holds it alone and wants to share it without a gap. An entry cannot change without losing
 * its place. So the caller adds a shared one, which counts as granted once no other writer is before it. The caller then releases the
 * first entry.
 *
 * <p>While another writer is queued between the two entries, the caller keeps the first entry and polls. That blocks all readers.
 */
final class Downgrade extends RemoteQueue {
    private static final String SHARED = "shared";

    private final Calls calls;
    private final HeldLock exclusive;

    /** The id of the place whose entry is stored. */
    private volatile String joined = "";

    Downgrade(Calls calls, HeldLock exclusive) {
        super(calls, "lock", Routes.LOCK, exclusive.name(), request -> request);
        this.calls = calls;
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
            return entries().deleteAsync(key).thenApply(deleted -> {
                throw new RefusedException(ErrorCode.LOCK_HELD.code(), "the " + subject() + " cannot be shared now");
            });
        });
    }

    private CompletableFuture<?> join(LockState.Place place, String key) {
        if (joined.equals(place.id())) {
            return CompletableFuture.completedFuture(null);
        }
        var ttl = place.leaseId() == 0
                ? TimeToLive.after(place.ttlAfter(Duration.ZERO))
                : TimeToLive.withLease(place.leaseId(), null);
        var put = new StoredTransaction(calls, Namespace.DEFAULT, WriteHeaders.NONE);
        put.ifAbsent(key).put(key, SHARED, ttl);
        return put.send(place.id()).thenRun(() -> joined = place.id());
    }

    private boolean isWriterBefore(Entry<String> entry, Entry<String> own) {
        return entry.revision() < own.revision()
                && entry.revision() != exclusive.token()
                && !entry.value().equals(SHARED);
    }
}
