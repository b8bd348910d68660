package io.concord.cache;

import io.concord.cache.adapter.Availability;
import io.concord.cache.backend.Backend.Held;
import io.concord.cache.backend.Backend.Put;
import io.concord.cache.backend.Relay;
import io.concord.cache.backend.Scope;
import io.concord.cache.backend.Stages;
import io.concord.jcache.api.Outage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One put, eviction or clear by the application. It concerns an entry, all entries with a tag, or a whole cache. In a batch, a put is an
 * eviction; it stores its value afterwards.
 */
public final class CacheChange {
    final CacheState cache;
    public final Scope scope;

    /** Completes when the change was sent for the first time, with whether it has found an entry. */
    final CompletableFuture<Boolean> first = new CompletableFuture<>();

    /** Whether the change's own transaction must not use the cache's entry until its end. */
    volatile boolean isPrivate;

    /** Whether the adapter gets a failure of the last batch through {@link #first}. */
    volatile boolean isAwaited;

    volatile boolean isSent;

    volatile AfterRollback afterRollback = AfterRollback.EVICT;

    /** The value of a put, while no other change of its key has come after the stamp. */
    volatile @Nullable Put value;

    volatile long stamp;

    /** Whether the value only lets other instances keep an equal one, and is not stored. */
    private volatile boolean isDiscarded;

    /** A stamp that includes this change, once it was sent. */
    volatile long stampAfter;

    /** The application's own removal, which the cache's writer and statistics see. Only the first eviction runs it. */
    private @Nullable Supplier<CompletionStage<Boolean>> removal;

    /** Whether this is a note: the write of a mark or of a table's timestamp. Each attempt repeats that write. */
    boolean isNote;

    /** Whether this is the note of a mark, which no notice can replace. */
    boolean needsLog;

    /** The effect of a change whose transaction has not committed. */
    enum AfterRollback {
        /** The change becomes an eviction. */
        EVICT,
        /** The put stores its value, as after a commit. */
        STORE,
        /** The put stores its value again if the set still clears its cache. */
        STORE_AFTER_CLEAR,
        /** The change is not sent, unless the outcome of the transaction is unknown. */
        SKIP
    }

    private CacheChange(CacheState cache, Scope scope) {
        this.cache = cache;
        this.scope = scope;
    }

    public static CacheChange evicting(
            CacheState cache, Scope scope, @Nullable Supplier<CompletionStage<Boolean>> removal) {
        var change = new CacheChange(cache, scope);
        change.removal = removal;
        return change;
    }

    /** Returns a note, whose entry tells readers about the other changes. If a batch with a note is split, it is resent. */
    public static CacheChange noting(CacheState cache, Scope entry, Supplier<CompletionStage<?>> write) {
        var change = evicting(cache, entry, () -> write.get().thenApply(written -> false));
        change.isNote = true;
        return change;
    }

    /** Like {@link #noting}, for a note that goes through the log even if its cache is relayed. */
    public static CacheChange marking(CacheState cache, Scope entry, Supplier<CompletionStage<?>> write) {
        var change = noting(cache, entry, write);
        change.needsLog = true;
        return change;
    }

    /** Returns a put whose key must not change after the stamp. With {@link Put#ANY_TIME}, its first eviction gives the stamp. */
    public static CacheChange putting(CacheState cache, Scope scope, Put value, long stamp) {
        var change = new CacheChange(cache, scope);
        change.value = value;
        change.stamp = stamp;
        return change;
    }

    /** Completes when all changes were sent for the first time. */
    public static CompletableFuture<?> sent(List<CacheChange> changes) {
        return Stages.all(changes, change -> change.first);
    }

    /** Remembers the changes that meet a known outage as evictions, and returns the others. */
    static List<CacheChange> postponeInOutage(List<CacheChange> changes) {
        var rest = new ArrayList<CacheChange>(changes.size());
        for (var change : changes) {
            // With on-unavailable=fail, each change has one attempt.
            boolean needsNoAttempt = change.cache.policy.isOffline() || change.first.isCompletedExceptionally();
            if (needsNoAttempt && change.cache.postpone(change.scope)) {
                change.value = null;
                change.isSent = true;
                change.first.completeExceptionally(Availability.notSent());
            } else {
                rest.add(change);
            }
        }
        return rest;
    }

    /** Turns a put into an eviction. After a complete rollback, an equal value in another instance is still right. */
    void discardValue(boolean isRolledBack) {
        isDiscarded = isRolledBack && !isCertain();
        value = isDiscarded ? value : null;
    }

    /** Returns the change for a transaction that repeats it. A put may have stored its value by then. */
    CacheChange forOuterTransaction() {
        if (isDiscarded) {
            var eviction = evicting(cache, scope, null);
            eviction.isSent = true;
            return eviction;
        }
        afterRollback = afterRollback == AfterRollback.SKIP ? AfterRollback.EVICT : afterRollback;
        return this;
    }

    /** Returns whether the change must keep its place among this instance's writes. The database orders the changes of a row. */
    boolean isOrdered() {
        return value instanceof Held;
    }

    /** Returns whether the change can be announced now. */
    boolean isRelayed() {
        return !needsLog && !(scope instanceof Scope.Tagged) && cache.store.relay() != null;
    }

    /** Takes the place of the first eviction. */
    synchronized Relay.PlannedEviction announced() {
        stamp = stamp == Put.ANY_TIME ? cache.store.stamp() : stamp;
        return new Relay.PlannedEviction(cache.store, scope, isCertain());
    }

    /** Returns whether the other instances will lose their values, so that the announcement can take them now. */
    boolean isCertain() {
        var put = value;
        return put == null || !put.sparesEqualValues();
    }

    /** Completes with whether the application's removal has found an entry. */
    CompletionStage<Boolean> evict() {
        var put = value;
        if (put != null) {
            long since = cache.has(Safeguard.PUT_ONLY_UNCHANGED) ? stamp : Put.ANY_TIME;
            // The creation of the cache does not race with the application's put. For a row, it hides earlier changes.
            return since == Put.ANY_TIME || !(put instanceof Held)
                    ? evict(put, since)
                    : cache.store
                            .whenOpen()
                            .thenCompose(open -> evict(put, Math.max(since, cache.store.createdStamp())));
        }
        var own = removal;
        removal = isNote ? own : null;
        return own != null ? own.get() : cache.store.discard(scope).thenApply(done -> false);
    }

    /** Takes a new stamp for a put after its own set has cleared its cache. An earlier eviction of the batch has checked the key. */
    CompletionStage<Boolean> evictAgain() {
        var put = value;
        return put == null ? Stages.DONE : put.evict(Put.ANY_TIME).thenApply(this::takeStamp);
    }

    private CompletionStage<Boolean> evict(Put put, long since) {
        // A put that waits for its commit is private until then.
        return (isPrivate || isDiscarded ? put.evict(since) : put.evictToStore(since)).thenApply(this::takeStamp);
    }

    private synchronized boolean takeStamp(long evicted) {
        if (evicted == Put.CHANGED) {
            value = null;
        }
        stamp = Math.max(stamp, evicted);
        return false;
    }

    /** Stores the value of a put. If the cache refuses it, the old one is gone all the same. */
    CompletionStage<?> store() {
        var put = value;
        return put == null || isDiscarded
                ? Stages.DONE
                : Stages.of(() -> put.store(stamp).thenApply(stored -> true)).exceptionallyCompose(failure -> {
                    if (Outage.isTemporary(failure)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    cache.notStored(failure);
                    return Stages.DONE;
                });
    }
}
