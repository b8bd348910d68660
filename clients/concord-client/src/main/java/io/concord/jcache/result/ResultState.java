package io.concord.jcache.result;

import io.concord.core.model.Key;
import io.concord.jcache.api.CacheTransaction.Outcome;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.ResultPolicy;
import io.concord.jcache.result.GroupedChanges.Change;
import io.concord.jcache.result.GroupedChanges.Put;
import io.concord.jcache.result.GroupedChanges.Target;
import io.concord.jcache.result.ResultStore.Confirmation;
import io.concord.jcache.result.ResultStore.FillResult;
import io.concord.jcache.result.ResultStore.LoadOwner;
import io.concord.jcache.result.ResultStore.ReadResult;
import io.concord.jcache.result.ResultStore.Slot;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides what the cached methods of one cache read, store and remove. In doubt, the entry goes. Thread-safe. {@link
 * CachedResults} has the contracts of the operations.
 */
public final class ResultState {
    /** A transaction with more subjects than this clears the cache instead of remembering more keys. */
    private static final int SUBJECTS_MAX = 100_000;

    private static final int DETACHED_MAX = 64;

    private final ResultStore store;
    private final ResultPolicy policy;
    private final Set<Safeguard> safeguards;
    private final PendingWrites pendingWrites;
    private final SharedLoads loads;
    private final Semaphore detached = new Semaphore(DETACHED_MAX);

    private record Subject(ResultState cache, Scope scope, boolean changed) {}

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

    void delayReads(Scope scope, CompletionStage<?> until) {
        pendingWrites.track(scope, until);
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

    public CompletionStage<ReadResult> read(Slot slot) {
        long since = System.nanoTime();
        return readUncounted(slot, slot::read)
                .whenComplete(
                        (readResult, failure) -> store.count(failure == null && readResult.value() != null, since));
    }

    public CompletionStage<Object> readOrLoad(Slot slot, Supplier<CompletionStage<Object>> loader) {
        return loads.readOrLoad(slot, loader);
    }

    CompletionStage<ReadResult> readUncounted(Slot slot, Supplier<CompletionStage<ReadResult>> read) {
        if (policy.isOffline()) {
            return CompletableFuture.completedFuture(offline(slot));
        }
        var readResult = isSettled(slot) || !has(Safeguard.EVICT_BEFORE_READ)
                ? read.get()
                : pendingWrites.beforeRead(slot.scope()).thenCompose(settled -> read.get());
        return readResult.exceptionally(failure -> {
            store.notRead(failure);
            if (!policy.isMiss(Stages.cause(failure))) {
                throw new CompletionException(Stages.cause(failure));
            }
            return Stages.isOutage(failure) ? offline(slot) : new ReadResult(null, LoadOwner.UNDECIDED);
        });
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
        var fill = awaitedFill(slot, value, stamp);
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

    CompletionStage<FillResult> awaitedFill(Slot slot, Object value, long stamp) {
        if ((policy.isOffline() && !store.servesStale()) || policy.isRollbackOnly()) {
            return CompletableFuture.completedFuture(FillResult.NOTHING);
        }
        removeAtRollback(slot);
        long since = has(Safeguard.STAMP_BEFORE_LOAD) ? stamp : store.stamp();
        return pendingWrites
                .track(slot.scope(), Stages.of(() -> slot.fill(value, policy.tags(slot.key(), value), since, false)))
                .whenComplete(
                        (filled, failure) -> loads.filled(slot.scope(), failure != null && !Stages.isOutage(failure)))
                .exceptionally(failure -> {
                    store.notStored(failure);
                    policy.notStored(Stages.cause(failure));
                    return FillResult.NOTHING;
                });
    }

    /** Removes only an existing entry: otherwise the late loads of a popular key would invalidate each other for ever. */
    public CompletionStage<?> fillOrEvict(Slot slot, Object value, long stamp) {
        removeAtRollback(slot);
        return grouped(
                slot.scope(),
                () -> slot.fill(value, policy.tags(slot.key(), value), stamp, true)
                        .thenCompose(filled -> discardUnless(filled.existing() == null, slot.scope())
                                .thenApply(done -> filled.stored())),
                stored -> stored);
    }

    public CompletionStage<?> put(Slot slot, Object value, Set<String> tags) {
        var scope = slot.scope();
        var all = new LinkedHashSet<String>();
        var put = change(scope, () -> {
            all.addAll(policy.tags(slot.key(), value));
            all.addAll(tags);
            return slot.put(value, all);
        });
        GroupedChanges.ifCollecting(group -> group.add(new Put(
                repeatable(scope, put, done -> true),
                all,
                store.sharesPuts(),
                () -> change(scope, () -> slot.put(value, all)))));
        atEnd(scope, true, (due, outcome) -> {
            if (!has(outcome == Outcome.COMMITTED ? Safeguard.CONFIRM_AT_COMMIT : Safeguard.REMOVE_AT_ROLLBACK)) {
                return Stages.DONE;
            }
            return outcome == Outcome.COMMITTED && due.equals(scope) ? confirm(scope, put) : discard(due);
        });
        return put;
    }

    /** The entry may have gone before the commit, and another caller may have loaded the old row. */
    private CompletionStage<?> confirm(Scope scope, CompletionStage<Confirmation> put) {
        return grouped(
                scope,
                () -> put.thenCompose(Confirmation::confirm)
                        .exceptionally(failure -> false)
                        .thenCompose(unchanged -> discardUnless(unchanged, scope)),
                kept -> kept);
    }

    /** Runs a conditional write of the entry, once this instance's earlier changes are settled. */
    public CompletionStage<FillResult> create(Slot slot, Supplier<CompletionStage<FillResult>> write) {
        var scope = slot.scope();
        var created = pendingWrites.track(scope, pendingWrites.beforeRead(scope).thenCompose(settled -> write.get()));
        var untouched = created.handle((filled, failure) -> failure == null && !filled.stored());
        var transaction = policy.transaction();
        if (transaction != null) {
            transaction.atEnd(
                    created,
                    outcome -> outcome == Outcome.COMMITTED
                            ? Stages.DONE
                            : policy.atTransactionEnd(grouped(
                                    scope,
                                    () -> untouched.thenCompose(kept -> discardUnless(kept, scope)),
                                    kept -> kept)));
        }
        return created;
    }

    public CompletionStage<Boolean> evict(Slot slot) {
        return evict(slot.scope(), slot::remove);
    }

    private CompletionStage<Boolean> evict(Scope scope, Supplier<CompletionStage<Boolean>> removal) {
        if (has(Safeguard.EVICT_AT_END)) {
            atEnd(scope, true, (due, outcome) -> discard(due));
        }
        return grouped(scope, removal, found -> false);
    }

    public CompletionStage<Boolean> clear() {
        return evict(Scope.ALL, store::clear);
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

    private void removeAtRollback(Slot slot) {
        if (has(Safeguard.REMOVE_AT_ROLLBACK)) {
            atEnd(slot.scope(), false, (due, outcome) -> outcome == Outcome.COMMITTED ? Stages.DONE : discard(due));
        }
    }

    private void atEnd(Scope scope, boolean changed, BiFunction<Scope, Outcome, CompletionStage<?>> work) {
        var transaction = policy.transaction();
        if (transaction != null) {
            var due = transaction.size() < SUBJECTS_MAX ? scope : Scope.ALL;
            transaction.atEnd(
                    new Subject(this, due, changed), outcome -> policy.atTransactionEnd(work.apply(due, outcome)));
        }
    }

    private CompletionStage<?> discard(Scope scope) {
        return grouped(scope, () -> discardUnless(false, scope), kept -> false);
    }

    /** Completes with {@code keep}. */
    private CompletionStage<Boolean> discardUnless(boolean keep, Scope scope) {
        return keep ? Stages.DONE : store.discard(scope).thenApply(done -> false);
    }

    /** Starts a change as a part of this thread's group. {@code stored} tells from its result whether the entry has a value. */
    private <T> CompletionStage<T> grouped(Scope scope, Supplier<CompletionStage<T>> write, Predicate<T> stored) {
        var first = change(scope, write);
        GroupedChanges.ifCollecting(group -> group.add(repeatable(scope, first, stored)));
        return first;
    }

    private <T> Change repeatable(Scope scope, CompletionStage<T> first, Predicate<T> stored) {
        return new Change(
                new Target(this, scope),
                first.thenApply(result -> stored.test(result) && store.sharesPuts())
                        .toCompletableFuture(),
                () -> change(scope, () -> discardUnless(false, scope)));
    }

    /** Runs a write that invalidates the scope. If it fails, the old values go as soon as possible. */
    public <T> CompletionStage<T> change(Scope scope, Supplier<CompletionStage<T>> write) {
        loads.overtake(scope);
        store.forget(scope);
        return pendingWrites.track(
                scope,
                Stages.of(write)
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
