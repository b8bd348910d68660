package io.concord.jcache.result;

import io.concord.core.model.Key;
import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.ResultPolicy;
import io.concord.jcache.result.ResultStore.FillResult;
import io.concord.jcache.result.ResultStore.Held;
import io.concord.jcache.result.ResultStore.LoadOwner;
import io.concord.jcache.result.ResultStore.ReadResult;
import io.concord.jcache.result.ResultStore.Slot;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides what the cached methods of one cache read, store and remove. In doubt, the entry goes. Thread-safe. {@link
 * CachedResults} has the contracts of the operations.
 */
public final class ResultState {
    private static final int DETACHED_MAX = 64;

    final ResultStore store;
    private final ResultPolicy policy;
    private final Set<Safeguard> safeguards;
    private final PendingWrites pendingWrites;
    private final SharedLoads loads;
    private final Semaphore detached = new Semaphore(DETACHED_MAX);

    /** @param evictionRetries shared by the caches of a manager */
    public ResultState(ResultStore store, ResultPolicy policy, EvictionRetries evictionRetries) {
        this(store, policy, evictionRetries, EnumSet.allOf(Safeguard.class));
    }

    ResultState(ResultStore store, ResultPolicy policy, EvictionRetries evictionRetries, Set<Safeguard> safeguards) {
        this.store = store;
        this.policy = policy;
        this.safeguards = safeguards;
        this.pendingWrites = new PendingWrites(store, evictionRetries);
        this.loads = new SharedLoads(store, this);
    }

    public ResultPolicy policy() {
        return policy;
    }

    boolean has(Safeguard safeguard) {
        return safeguards.contains(safeguard);
    }

    /** Returns whether the cluster has all of this instance's changes of the entry. */
    boolean isSettled(Slot slot) {
        return pendingWrites.isSettled(slot.scope());
    }

    /** Returns whether the cluster has all of this instance's changes. */
    public boolean isSettled() {
        return pendingWrites.isEmpty();
    }

    /** Returns whether failed evictions wait to be resent, or a clear is under way. */
    public boolean hasPendingEvictions() {
        return !pendingWrites.isSettled(Scope.ALL);
    }

    /** Returns whether a copy of the entry in memory may be used. */
    public boolean isSettled(Key name) {
        return pendingWrites.isEmpty() || pendingWrites.isSettled(new Scope.One(name));
    }

    /** Returns whether the calling thread's transaction may know better than the cache, so that a read must use a slot. */
    public boolean hasPrivateState() {
        if (!ChangeSet.anyHasPrivateState()) {
            return false;
        }
        var transaction = policy.transaction();
        return transaction != null && (transaction.changes() != null || transaction.outer() != null);
    }

    public CompletionStage<ReadResult> read(Slot slot) {
        long since = System.nanoTime();
        var own = ownState(transactionOfRead(), slot);
        return readOwn(own, slot)
                .thenCompose(value -> value != null || own.isChanged()
                        ? CompletableFuture.completedFuture(new ReadResult(value, LoadOwner.UNDECIDED))
                        : readUncounted(slot, slot::read))
                .whenComplete(
                        (readResult, failure) -> store.count(failure == null && readResult.value() != null, since));
    }

    /** Call this on the caller's thread. A key that its transaction has changed shares no load. */
    public CompletionStage<Object> readOrLoad(Slot slot, Supplier<CompletionStage<Object>> loader) {
        long since = System.nanoTime();
        var origin = origin();
        var own = ownState(origin.transaction(), slot);
        return readOwn(own, slot).thenCompose(value -> {
            if (value == null && !own.isChanged()) {
                return loads.readOrLoad(slot, loader, origin);
            }
            store.count(value != null, since);
            long stamp = store.stamp();
            return value != null
                    ? CompletableFuture.completedFuture(value)
                    : Stages.DONE
                            .thenComposeAsync(now -> loader.get(), slot.caller())
                            .thenCompose(loaded ->
                                    awaitedFill(slot, loaded, stamp, origin).thenApply(kept -> loaded));
        });
    }

    /** The transaction of a load, and the {@link System#nanoTime} of the oldest data that the load can read. */
    record Origin(@Nullable CacheTransaction transaction, OptionalLong oldestData, boolean isRollbackOnly) {}

    private Origin origin() {
        return new Origin(policy.transaction(), policy.oldestData(), policy.isRollbackOnly());
    }

    /** Returns the stamp with which a load is stored that has missed at this one. */
    long aged(long stamp, Origin origin) {
        return stamp == 0 || origin.oldestData().isEmpty() || !has(Safeguard.STAMP_OF_OLDEST_DATA)
                ? stamp
                : Math.min(
                        stamp,
                        Math.max(
                                store.createdStamp(),
                                store.stampAt(origin.oldestData().getAsLong())));
    }

    private @Nullable CacheTransaction transactionOfRead() {
        return ChangeSet.anyHasPrivateState() ? policy.transaction() : null;
    }

    private ChangeSet.Own ownState(@Nullable CacheTransaction transaction, Slot slot) {
        return ChangeSet.ownState(transaction, this, slot);
    }

    /** Completes with null if the transaction has no valid value of its own. */
    private CompletionStage<@Nullable Object> readOwn(ChangeSet.Own own, Slot slot) {
        var load = own.load();
        if (own.isChanged() && own.put() == null && load == null) {
            // The answer brings the stamp that the private load needs.
            return readUncounted(
                            slot, () -> slot.read().thenApply(ignored -> new ReadResult(null, LoadOwner.UNDECIDED)))
                    .thenApply(missed -> null);
        }
        if (own.put() != null || load == null || policy.isOffline()) {
            return CompletableFuture.completedFuture(
                    own.put() == null ? null : own.put().read());
        }
        return load.value().isUnchangedSince(load.stamp()).handle((unchanged, failure) -> {
            if (failure != null) {
                policy.isMiss(Stages.cause(failure));
            }
            return failure == null && unchanged ? load.value().read() : null;
        });
    }

    CompletionStage<ReadResult> readUncounted(Slot slot, Supplier<CompletionStage<ReadResult>> read) {
        if (policy.isOffline()) {
            return CompletableFuture.completedFuture(offline(slot));
        }
        var readResult = isSettled(slot) || !has(Safeguard.EVICT_BEFORE_READ)
                ? read.get()
                : pendingWrites.beforeRead(slot.scope()).thenCompose(settled -> read.get());
        return readResult.thenCompose(this::afterRead).exceptionally(failure -> {
            store.notRead(failure);
            if (!policy.isMiss(Stages.cause(failure))) {
                throw new CompletionException(Stages.cause(failure));
            }
            return Stages.isOutage(failure) ? offline(slot) : new ReadResult(null, LoadOwner.UNDECIDED);
        });
    }

    /** Each answer may raise the stamp, which later transactions begin with. */
    private CompletionStage<ReadResult> afterRead(ReadResult result) {
        store.stamp();
        return result.value() == null
                ? store.afterMiss().thenApply(current -> result)
                : CompletableFuture.completedFuture(result);
    }

    boolean hasTags(Slot slot, Object value) {
        try {
            return !policy.tags(slot.key(), value).isEmpty();
        } catch (RuntimeException reportedByTheFill) {
            return true;
        }
    }

    private ReadResult offline(Slot slot) {
        return new ReadResult(store.servesStale() ? slot.stale() : null, LoadOwner.OFFLINE);
    }

    /** Completes when the caller may continue, which can be before the value is stored. */
    public CompletionStage<FillResult> fill(Slot slot, Object value, long stamp) {
        var fill = awaitedFill(slot, value, stamp, origin());
        return detach(fill, stamp) ? CompletableFuture.completedFuture(FillResult.NOTHING) : fill;
    }

    /**
     * Returns whether a fill continues without its caller. Its stamp keeps it from undoing a later change, and this instance's reads
     * of the entry wait for it.
     */
    boolean detach(CompletionStage<?> fill, long stamp) {
        if (stamp == 0 || !store.fillsInBackground() || !detached.tryAcquire()) {
            return false;
        }
        fill.whenComplete((filled, failure) -> detached.release());
        return true;
    }

    /** The value of a key that has changed during the transaction is stored only for that transaction. */
    CompletionStage<FillResult> awaitedFill(Slot slot, Object value, long missStamp, Origin origin) {
        var transaction = origin.transaction();
        if ((policy.isOffline() && !store.servesStale())
                || origin.isRollbackOnly()
                || (transaction != null && transaction.hasFailed())) {
            return CompletableFuture.completedFuture(FillResult.NOTHING);
        }
        long stamp = has(Safeguard.STAMP_BEFORE_LOAD) ? aged(missStamp, origin) : store.stamp();
        boolean isChanged = ownState(transaction, slot).isChanged();
        if (!isChanged) {
            removeAtRollback(transaction, slot);
        }
        return pendingWrites
                .track(slot.scope(), Stages.of(() -> {
                    var tags = policy.tags(slot.key(), value);
                    Runnable forget = transaction != null && (isChanged || stamp < missStamp)
                            ? keepPrivately(transaction, slot, new ChangeSet.Load(slot.hold(value, tags), missStamp))
                            : () -> {};
                    return isChanged
                            ? CompletableFuture.completedFuture(FillResult.NOTHING)
                            : slot.fill(value, tags, stamp, false).thenApply(filled -> {
                                if (filled.stored() || filled.existing() != null) {
                                    forget.run();
                                }
                                return filled;
                            });
                }))
                .whenComplete(
                        (filled, failure) -> loads.filled(slot.scope(), failure != null && !Stages.isOutage(failure)))
                .exceptionally(failure -> {
                    notStored(failure);
                    return FillResult.NOTHING;
                });
    }

    /** Uses the outermost transaction, which has the snapshot. Returns the way to undo it. */
    private Runnable keepPrivately(CacheTransaction transaction, Slot slot, ChangeSet.Load load) {
        var outer = transaction.outer();
        var owner = outer != null && outer.defers() ? outer : transaction;
        if (!owner.defers()) {
            return () -> {};
        }
        var set = ChangeSet.of(owner);
        set.keepPrivately(this, slot, load);
        return () -> set.forget(this, slot, load);
    }

    void notStored(Throwable failure) {
        store.notStored(failure);
        policy.notStored(Stages.cause(failure));
    }

    /** Removes only an existing entry: otherwise the late loads of a popular key would invalidate each other for ever. */
    public CompletionStage<?> fillOrEvict(Slot slot, Object value, long missStamp) {
        var origin = origin();
        var transaction = origin.transaction();
        if (ownState(transaction, slot).isChanged() || (transaction != null && transaction.hasFailed())) {
            return put(slot, value, Set.of(), aged(missStamp, origin));
        }
        removeAtRollback(transaction, slot);
        long stamp = aged(missStamp, origin);
        return change(
                slot.scope(),
                () -> slot.fill(value, policy.tags(slot.key(), value), stamp, true)
                        .thenCompose(filled -> discardUnless(filled.existing() == null, slot.scope())));
    }

    /** Outside of a transaction, the put replaces whatever the entry has. Within one, the key must not change before the commit. */
    public CompletionStage<?> put(Slot slot, Object value, Set<String> tags) {
        var transaction = transactionOfChange();
        if (transaction == null) {
            return change(slot.scope(), () -> slot.put(value, allTags(slot, value, tags)));
        }
        return put(slot, value, tags, transaction.defers() ? store.stamp() : Held.ANY_TIME);
    }

    /** Stores the value unless its key has changed after the stamp, and otherwise evicts the key. */
    public CompletionStage<?> put(Slot slot, Object value, Set<String> tags, long stamp) {
        var transaction = transactionOfChange();
        if (transaction != null && transaction.hasFailed()) {
            return evict(slot.scope(), null);
        }
        if (!store.allowsDelay()) {
            record(transaction, sent(slot.scope()));
            return change(slot.scope(), () -> slot.put(value, allTags(slot, value, tags)));
        }
        Held held;
        try {
            held = slot.hold(value, allTags(slot, value, tags));
        } catch (RuntimeException e) {
            record(transaction, sent(slot.scope()));
            return change(slot.scope(), () -> CompletableFuture.failedFuture(e));
        }
        long since = stamp == Held.ANY_TIME
                ? stamp
                : Math.max(stamp, ChangeSet.stampOfOwnChange(transaction, this, slot.scope()));
        return submit(Change.putting(this, slot.scope(), held, since), slot.isExact());
    }

    private Set<String> allTags(Slot slot, Object value, Set<String> tags) {
        var all = new LinkedHashSet<>(policy.tags(slot.key(), value));
        all.addAll(tags);
        return all;
    }

    /** Runs a conditional write of the entry, once this instance's earlier changes are settled. A waiting change is sent first. */
    public CompletionStage<FillResult> create(Slot slot, Supplier<CompletionStage<FillResult>> write) {
        var scope = slot.scope();
        var transaction = policy.transaction();
        var own = ownState(transaction, slot);
        var put = own.put() == null ? null : own.put().read();
        if (put != null) {
            return CompletableFuture.completedFuture(new FillResult(false, put));
        }
        if (own.isChanged()) {
            record(transaction, sent(scope));
            change(scope, () -> store.discard(scope));
        }
        var created = pendingWrites.track(scope, pendingWrites.beforeRead(scope).thenCompose(settled -> write.get()));
        return created.whenComplete((filled, failure) -> {
                    if (failure != null || filled.stored()) {
                        removeAtRollback(transaction, slot);
                    }
                })
                .thenCompose(filled -> filled.stored() && transaction != null && transaction.hasFailed()
                        ? change(scope, () -> store.discard(scope).thenApply(done -> filled))
                        : CompletableFuture.completedFuture(filled));
    }

    public CompletionStage<Boolean> evict(Slot slot) {
        boolean hasOwnPut = ownState(transactionOfRead(), slot).put() != null;
        var evicted = submit(Change.evicting(this, slot.scope(), slot::remove), slot.isExact());
        return hasOwnPut ? evicted.thenApply(found -> true) : evicted;
    }

    private CompletionStage<Boolean> evict(Scope scope, @Nullable Supplier<CompletionStage<Boolean>> removal) {
        return submit(Change.evicting(this, scope, removal), true);
    }

    public CompletionStage<Boolean> clear() {
        return evict(Scope.ALL, store::clear);
    }

    /** Lets the current transaction send the eviction of a tag again, with its other changes. */
    public void repeatTagEviction(String tag) {
        record(transactionOfChange(), sent(new Scope.Tagged(tag)));
    }

    private Change sent(Scope scope) {
        var change = Change.evicting(this, scope, null);
        change.isSent = true;
        return change;
    }

    private @Nullable CacheTransaction transactionOfChange() {
        var own = policy.transaction();
        var writing = CacheTransaction.Writing.current();
        return own == null && writing != null ? writing.transaction() : own;
    }

    /**
     * Leaves a change to its transaction, or sends it now and lets the transaction repeat it.
     *
     * @param isFound whether the transaction's reads would find the change in the set
     */
    private CompletionStage<Boolean> submit(Change change, boolean isFound) {
        var writing = CacheTransaction.Writing.current();
        if (writing != null && isFound && store.allowsDelay() && writing.defer()) {
            change.isPrivate = true;
            change.isAwaited = writing.isAtEnd();
            record(writing.transaction(), change);
        } else {
            var transaction = transactionOfChange();
            change.isSent = true;
            change.isPrivate = isFound && transaction != null && transaction.defers();
            record(transaction, change);
            Delivery.start(List.of(change), true);
        }
        return change.first;
    }

    private void record(@Nullable CacheTransaction transaction, Change change) {
        if (transaction == null || transaction.open().hasEnded() || (change.isSent && !has(Safeguard.EVICT_AT_END))) {
            return;
        }
        ChangeSet.of(transaction).add(change);
        var outer = transaction.outer();
        if (outer != null && outer.changes() instanceof ChangeSet set) {
            set.forgetLoads(change);
        }
    }

    /** Completes when a write can go out at once, and cannot overtake an earlier one of this instance. */
    CompletionStage<?> whenFree(Scope scope) {
        return pendingWrites.writesEnded(scope).thenCompose(ended -> store.whenOpen());
    }

    public CompletionStage<?> beforeTagEviction() {
        // With stamps, the cluster refuses exactly the loads that have the tag.
        if (store.stamp() == 0) {
            loads.overtake(Scope.ALL);
        }
        return pendingWrites.writesEnded();
    }

    public void evictLater(Scope scope) {
        store.forget(scope);
        if (has(Safeguard.REMEMBER_EVICTIONS)) {
            pendingWrites.addFailedEviction(scope);
        }
    }

    public CompletionStage<?> flush() {
        return pendingWrites.writesEnded().thenCompose(ended -> pendingWrites.resendEvictions());
    }

    private void removeAtRollback(@Nullable CacheTransaction transaction, Slot slot) {
        if (transaction != null && has(Safeguard.REMOVE_AT_ROLLBACK)) {
            ChangeSet.of(transaction).addFill(this, slot.scope());
        }
    }

    /** Completes with {@code keep}. */
    private CompletionStage<Boolean> discardUnless(boolean keep, Scope scope) {
        return keep ? Stages.DONE : store.discard(scope).thenApply(done -> false);
    }

    /** Runs a write that invalidates the scope. If it fails, the old values go as soon as possible. */
    public <T> CompletionStage<T> change(Scope scope, Supplier<CompletionStage<T>> write) {
        loads.overtake(scope);
        store.forget(scope);
        return pendingWrites.track(
                scope,
                Stages.of(write)
                        .whenComplete((done, failure) -> store.stamp())
                        .exceptionallyCompose(failure -> removeAfter(failure, scope)
                                .thenCompose(removed -> CompletableFuture.failedFuture(failure))));
    }

    /** Removes the old value after a failed change, now or later. Fails if the value is still there. */
    private CompletionStage<Boolean> removeAfter(Throwable failure, Scope scope) {
        var removed = Stages.isOutage(failure)
                ? CompletableFuture.<Boolean>failedFuture(failure)
                : Stages.of(() -> discardUnless(!has(Safeguard.REMOVE_IF_NOT_STORED), scope));
        return removed.whenComplete((done, again) -> {
            if (again != null && PendingWrites.isRetryable(again)) {
                evictLater(scope);
            }
        });
    }
}
