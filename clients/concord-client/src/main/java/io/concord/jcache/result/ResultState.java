package io.concord.jcache.result;

import io.concord.core.model.Key;
import io.concord.jcache.api.CacheTransaction.Outcome;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.ResultPolicy;
import io.concord.jcache.result.GroupedChanges.Change;
import io.concord.jcache.result.GroupedChanges.Put;
import io.concord.jcache.result.GroupedChanges.Target;
import io.concord.jcache.result.ResultStore.Confirmation;
import io.concord.jcache.result.ResultStore.Filled;
import io.concord.jcache.result.ResultStore.Look;
import io.concord.jcache.result.ResultStore.Slot;
import io.concord.jcache.result.ResultStore.Turn;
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
    private final Unsettled unsettled;
    private final SharedLoads loads;
    private final Semaphore detached = new Semaphore(DETACHED_MAX);

    private record Subject(ResultState cache, Scope scope, boolean changed) {}

    /** @param resends shared by the caches of a manager */
    public ResultState(ResultStore store, ResultPolicy policy, Resends resends) {
        this(store, policy, resends, EnumSet.allOf(Safeguard.class));
    }

    ResultState(ResultStore store, ResultPolicy policy, Resends resends, Set<Safeguard> safeguards) {
        this.store = store;
        this.policy = policy;
        this.safeguards = safeguards;
        this.unsettled = new Unsettled(store, resends);
        this.loads = new SharedLoads(store, this);
    }

    public ResultPolicy policy() {
        return policy;
    }

    void delayReads(Scope scope, CompletionStage<?> until) {
        unsettled.track(scope, until);
    }

    boolean has(Safeguard safeguard) {
        return safeguards.contains(safeguard);
    }

    /** Returns whether the cluster has all of this instance's changes of the entry. */
    boolean isSettled(Slot slot) {
        return unsettled.isSettled(slot.scope());
    }

    /** Returns whether the cluster has all of this instance's changes. */
    public boolean isSettled() {
        return unsettled.isEmpty();
    }

    /** Returns whether failed evictions wait to be resent, or a clear is under way. */
    public boolean owesEvictions() {
        return !unsettled.isSettled(Scope.ALL);
    }

    /** Returns whether a copy of the entry in memory may be used. */
    public boolean isSettled(Key name) {
        return unsettled.isEmpty() || unsettled.isSettled(new Scope.One(name));
    }

    public CompletionStage<Look> get(Slot slot) {
        long since = System.nanoTime();
        return look(slot, slot::read)
                .whenComplete((look, failure) -> store.count(failure == null && look.value() != null, since));
    }

    public CompletionStage<Object> get(Slot slot, Supplier<CompletionStage<Object>> loader) {
        return loads.get(slot, loader);
    }

    CompletionStage<Look> look(Slot slot, Supplier<CompletionStage<Look>> read) {
        if (policy.isOffline()) {
            return CompletableFuture.completedFuture(offline(slot));
        }
        var look = isSettled(slot) || !has(Safeguard.EVICT_BEFORE_READ)
                ? read.get()
                : unsettled.beforeRead(slot.scope()).thenCompose(settled -> read.get());
        return look.exceptionally(failure -> {
            store.notRead(failure);
            if (!policy.isMiss(Attempt.cause(failure))) {
                throw new CompletionException(Attempt.cause(failure));
            }
            return Attempt.isOutage(failure) ? offline(slot) : new Look(null, Turn.UNDECIDED);
        });
    }

    boolean hasTags(Slot slot, Object value) {
        try {
            return !policy.tags(slot.key(), value).isEmpty();
        } catch (RuntimeException reportedByTheFill) {
            return true;
        }
    }

    private Look offline(Slot slot) {
        return new Look(store.servesStale() ? slot.stale() : null, Turn.OFFLINE);
    }

    /** Completes when the caller may continue, which can be before the value is stored. */
    public CompletionStage<Filled> fill(Slot slot, Object value, long stamp) {
        var fill = awaitedFill(slot, value, stamp);
        return detach(fill, stamp) ? CompletableFuture.completedFuture(Filled.NOTHING) : fill;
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

    CompletionStage<Filled> awaitedFill(Slot slot, Object value, long stamp) {
        if (policy.isOffline() && !store.servesStale()) {
            return CompletableFuture.completedFuture(Filled.NOTHING);
        }
        removeAtRollback(slot);
        long since = has(Safeguard.STAMP_BEFORE_LOAD) ? stamp : store.stamp();
        return unsettled
                .track(slot.scope(), Attempt.of(() -> slot.fill(value, policy.tags(slot.key(), value), since, false)))
                .whenComplete(
                        (filled, failure) -> loads.filled(slot.scope(), failure != null && !Attempt.isOutage(failure)))
                .exceptionally(failure -> {
                    store.notStored(failure);
                    policy.notStored(Attempt.cause(failure));
                    return Filled.NOTHING;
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
                return Attempt.DONE;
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
    public CompletionStage<Filled> create(Slot slot, Supplier<CompletionStage<Filled>> write) {
        var scope = slot.scope();
        var created = unsettled.track(scope, unsettled.beforeRead(scope).thenCompose(settled -> write.get()));
        var untouched = created.handle((filled, failure) -> failure == null && !filled.stored());
        var transaction = policy.transaction();
        if (transaction != null) {
            transaction.atEnd(
                    created,
                    outcome -> outcome == Outcome.COMMITTED
                            ? Attempt.DONE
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
        return unsettled.writesEnded();
    }

    public void evictLater(Scope scope) {
        store.forget(scope);
        if (has(Safeguard.REMEMBER_EVICTIONS)) {
            unsettled.owe(scope);
        }
    }

    public CompletionStage<?> flush() {
        return unsettled.writesEnded().thenCompose(ended -> unsettled.paid());
    }

    private void removeAtRollback(Slot slot) {
        if (has(Safeguard.REMOVE_AT_ROLLBACK)) {
            atEnd(slot.scope(), false, (due, outcome) -> outcome == Outcome.COMMITTED ? Attempt.DONE : discard(due));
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
        return keep ? Attempt.DONE : store.discard(scope).thenApply(done -> false);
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
        return unsettled.track(
                scope,
                Attempt.of(write)
                        .exceptionallyCompose(failure -> removeAfter(failure, scope)
                                .thenCompose(removed -> CompletableFuture.failedFuture(failure))));
    }

    /** Removes the old value after a failed change, now or later. Fails if the value is still there. */
    private CompletionStage<Boolean> removeAfter(Throwable failure, Scope scope) {
        var removed = Attempt.isOutage(failure)
                ? CompletableFuture.<Boolean>failedFuture(failure)
                : Attempt.of(() -> discardUnless(!has(Safeguard.REMOVE_IF_NOT_STORED), scope));
        return removed.whenComplete((done, again) -> {
            if (again != null && Unsettled.mayPass(again)) {
                evictLater(scope);
            }
        });
    }
}
