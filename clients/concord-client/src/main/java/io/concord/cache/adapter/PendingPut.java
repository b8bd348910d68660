package io.concord.cache.adapter;

import io.concord.cache.backend.Stages;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.Outage;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** One put by the application, after {@link DirectCalls} has decided what it means. Immutable. */
public final class PendingPut {
    private final @Nullable LocalEntries entries;
    private final CallContext call;
    private final Kind kind;
    private final OptionalLong stamp;
    private final Runnable afterEnd;

    private enum Kind {
        /** The put replaces the values of all instances. */
        CHANGE,
        /** The put is a change, but its value may be old. */
        CHANGE_OR_LOAD,
        /** A put after a miss, without a transaction that can write. {@code on-unavailable=rollback} has nothing to roll back then. */
        OF_READER,
        /** The put sends no message. */
        LOAD
    }

    /**
     * @param entries null for shared values
     * @param call the same on any thread
     */
    private PendingPut(@Nullable LocalEntries entries, CallContext call) {
        this.entries = entries;
        this.call = call;
        this.kind = Kind.CHANGE;
        this.stamp = OptionalLong.empty();
        this.afterEnd = () -> {};
    }

    private PendingPut(PendingPut put, Kind kind, OptionalLong stamp, Runnable afterEnd) {
        this.entries = put.entries;
        this.call = put.call;
        this.kind = kind;
        this.stamp = stamp;
        this.afterEnd = afterEnd;
    }

    /** Begins a put that the application makes itself, in the transaction of this thread. */
    static PendingPut direct(EngineCache cache, FailurePolicy policy) {
        return new PendingPut(cache.localEntries(), new CallContext.Fixed(policy, policy.transaction()));
    }

    /** Returns a put whose value was read after this stamp. If the key has changed since, the put only evicts it. */
    public PendingPut afterMiss(long missStamp) {
        return new PendingPut(this, Kind.CHANGE_OR_LOAD, OptionalLong.of(missStamp), afterEnd);
    }

    /** Returns a change whose data is as old as its transaction, which has this stamp. It has no effect after a miss. */
    public PendingPut inTransaction(OptionalLong transactionStamp) {
        return followsMiss() ? this : new PendingPut(this, kind, transactionStamp, afterEnd);
    }

    /** For a put after a miss that is certainly a load. */
    public PendingPut asLoad() {
        return new PendingPut(this, Kind.LOAD, stamp, afterEnd);
    }

    /** For a put after a miss that can be a change, even with {@code put-after-miss=load}. */
    public PendingPut asChange() {
        return afterMiss(stamp.orElseThrow());
    }

    PendingPut ofReader() {
        return new PendingPut(this, Kind.OF_READER, stamp, afterEnd);
    }

    PendingPut thenRun(Runnable action) {
        return new PendingPut(this, kind, stamp, action);
    }

    public boolean followsMiss() {
        return kind != Kind.CHANGE;
    }

    public boolean isLoad() {
        return kind == Kind.LOAD;
    }

    /** Stores the value through a view of the cache. */
    public CompletionStage<?> start(EngineCache view, Object key, Object value) {
        if (isLoad()) {
            return view.fill(key, value, stamp.orElseThrow());
        }
        var transaction = kind == Kind.OF_READER ? null : call.transaction();
        if (transaction != null && transaction.defers() && !transaction.isEnding()) {
            if (followsMiss() && entries != null) {
                transaction.atEnd(this, outcome -> Stages.DONE.thenRun(afterEnd));
            }
            return change(view, key, value);
        }
        var started = entries == null ? change(view, key, value) : entries.replace(key, () -> change(view, key, value));
        started.whenComplete((done, failure) -> afterEnd.run());
        return started;
    }

    private CompletionStage<?> change(EngineCache view, Object key, Object value) {
        if (kind == Kind.OF_READER) {
            // The engine resends the put as an eviction.
            return view.in(new CallContext.Fixed(call, null))
                    .fillOrEvict(key, value, stamp.orElseThrow())
                    .thenApply(done -> true)
                    .exceptionallyCompose(failure ->
                            Outage.isTemporary(failure) ? Stages.DONE : CompletableFuture.failedFuture(failure));
        }
        if (followsMiss()) {
            return view.fillOrEvict(key, value, stamp.orElseThrow());
        }
        return stamp.isPresent() ? view.put(key, value, Set.of(), stamp.getAsLong()) : view.put(key, value, Set.of());
    }
}
