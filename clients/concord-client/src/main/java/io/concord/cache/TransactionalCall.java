package io.concord.cache;

import io.concord.cache.CacheChange.AfterRollback;
import io.concord.cache.adapter.DatabaseSession;
import io.concord.cache.adapter.Suspensions;
import io.concord.cache.backend.Backend.EntrySlot;
import io.concord.cache.backend.Backend.FillResult;
import io.concord.cache.backend.Backend.Held;
import io.concord.cache.backend.Backend.LoadOwner;
import io.concord.cache.backend.Backend.Put;
import io.concord.cache.backend.Backend.ReadResult;
import io.concord.cache.backend.Retention;
import io.concord.cache.backend.Scope;
import io.concord.cache.backend.Stages;
import io.concord.core.model.Key;
import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CacheTransaction.Outcome;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.ChangeGroup;
import io.concord.spi.Failures;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rules of a database transaction to the reads and writes of one call of a cache.
 *
 * <p>A transaction can read an old snapshot. For example, it begins, another instance changes and evicts a row, and the transaction then loads
 * the old row. So each load has a <em>stamp</em>, a rising number that tells which evictions this instance had applied. This class lowers
 * the stamp to that of the transaction's start. The cache refuses the value if its key was evicted after that stamp.
 *
 * <p>Other callers must not see uncommitted data. So a change waits in the {@link ChangeSet} of its transaction, which also answers the
 * transaction's own reads. {@link Retention} names the caches whose changes act at once. {@link io.concord.jcache.api.CachedResults} has the
 * contracts of the methods.
 *
 * @param hasDirectPuts whether the application makes the puts itself, and not through an annotation
 */
public record TransactionalCall(
        CacheState cache, CallContext call, boolean hasDirectPuts, DatabaseSession.Source sessions) {
    public TransactionalCall(CacheState cache, CallContext call, boolean hasDirectPuts) {
        this(cache, call, hasDirectPuts, DatabaseSession.Source.of(call));
    }

    public TransactionalCall(CacheState cache, CallContext call) {
        this(cache, call, false);
    }

    /** Returns a call that keeps this thread's transaction and session on any thread. */
    static TransactionalCall fixed(CacheState cache, CallContext call) {
        var session = DatabaseSession.Source.of(call).session();
        return new TransactionalCall(
                cache,
                new CallContext.Fixed(call, call.transaction()),
                false,
                session == null ? () -> null : () -> session);
    }

    ChangeSet.Own ownState(EntrySlot slot) {
        return ChangeSet.ownState(call, cache, slot);
    }

    public CompletionStage<ReadResult> read(EntrySlot slot) {
        long since = System.nanoTime();
        var own = ownState(slot);
        return readOwn(own, slot)
                .thenCompose(value -> value != null || own.isChanged()
                        ? CompletableFuture.completedFuture(new ReadResult(value, LoadOwner.UNDECIDED))
                        : cache.read(slot, slot::read))
                .whenComplete((read, failure) -> cache.store.count(failure == null && read.value() != null, since));
    }

    /** Completes with null if neither the transaction nor the session has a valid value of its own. */
    CompletionStage<@Nullable Object> readOwn(ChangeSet.Own own, EntrySlot slot) {
        var load =
                own.load() != null || own.isChanged() ? own.load() : SessionLoads.find(sessions.session(), cache, slot);
        if (own.isChanged() && (retention().sparesPuts() || (own.put() == null && load == null))) {
            // The answer also brings the stamp that the private load needs.
            return cache.read(slot, slot::readPut)
                    .thenCompose(read -> read.value() != null && retention().sparesPuts()
                            ? CompletableFuture.<@Nullable Object>completedFuture(read.value())
                            : readKept(own, load));
        }
        return readKept(own, load);
    }

    private CompletionStage<@Nullable Object> readKept(ChangeSet.Own own, ChangeSet.@Nullable Load load) {
        if (own.put() != null || load == null || cache.policy.isOffline()) {
            return CompletableFuture.completedFuture(
                    own.put() == null ? null : own.put().read());
        }
        return cache.availability
                .limit(load.value().isUnchangedSince(load.stamp()), false)
                .handle((unchanged, failure) -> {
                    if (failure != null) {
                        cache.policy.isMiss(Failures.cause(failure));
                    }
                    return failure == null && unchanged ? load.value().read() : null;
                });
    }

    /** Returns the stamp with which a load is stored that has missed at this one. */
    public long aged(long stamp) {
        var oldest = call.oldestData();
        return stamp == 0 || oldest.isEmpty() || !cache.has(Safeguard.STAMP_OF_OLDEST_DATA)
                ? stamp
                : Math.min(stamp, Math.max(cache.store.createdStamp(), cache.store.stampAt(oldest.getAsLong())));
    }

    /** Completes when the caller may continue, which can be before the value is stored. */
    public CompletionStage<FillResult> fill(EntrySlot slot, Object value, long stamp) {
        var fill = awaitedFill(cache.mayDetach(stamp) ? slot.inBackground() : slot, value, stamp);
        return cache.detach(fill, stamp) ? CompletableFuture.completedFuture(FillResult.NOTHING) : fill;
    }

    /** The value of a key that has changed during the transaction or session is stored only for them. */
    CompletionStage<FillResult> awaitedFill(EntrySlot slot, Object value, long missStamp) {
        var transaction = call.transaction();
        if ((cache.policy.isOffline() && !cache.store.servesStale())
                || call.isRollbackOnly()
                || hasFailed(transaction)) {
            return CompletableFuture.completedFuture(FillResult.NOTHING);
        }
        long stamp = cache.has(Safeguard.STAMP_BEFORE_LOAD) ? aged(missStamp) : cache.store.stamp();
        if (transaction == null && stamp >= missStamp) {
            return cache.fill(slot, () -> slot.fill(value, cache.policy.tags(slot.key(), value), stamp, false));
        }
        boolean isChanged = ownState(slot).isChanged();
        if (!isChanged) {
            removeAtRollback(transaction, slot.scope());
        }
        return cache.fill(slot, () -> {
            var tags = cache.policy.tags(slot.key(), value);
            var session = !isChanged && stamp < missStamp ? sessions.session() : null;
            var load = session != null || (transaction != null && (isChanged || stamp < missStamp))
                    ? new ChangeSet.Load(slot.hold(value, tags), missStamp)
                    : null;
            Runnable forget = transaction != null && load != null ? keepPrivately(transaction, slot, load) : () -> {};
            return isChanged
                    ? CompletableFuture.completedFuture(FillResult.NOTHING)
                    : slot.fill(value, tags, stamp, false).thenApply(filled -> {
                        if (filled.stored() || filled.existing() != null) {
                            forget.run();
                        } else if (session != null && load != null) {
                            SessionLoads.keep(session, cache, slot, load, transaction);
                        }
                        return droppedIfFailed(transaction, slot, filled);
                    });
        });
    }

    /** A rollback on another thread may have come before this value was stored. */
    private FillResult droppedIfFailed(@Nullable CacheTransaction transaction, EntrySlot slot, FillResult filled) {
        if (filled.stored() && hasFailed(transaction)) {
            cache.store.dropLocally(slot.scope());
        }
        return filled;
    }

    private static boolean hasFailed(@Nullable CacheTransaction transaction) {
        return transaction != null && transaction.hasFailed() && !transaction.isReadOnly();
    }

    /** Uses the outermost transaction, which has the snapshot. Returns an action that drops the value. */
    private Runnable keepPrivately(CacheTransaction transaction, EntrySlot slot, ChangeSet.Load load) {
        var outer = transaction.outer();
        var owner = outer != null && outer.defers() ? outer : transaction;
        return owner.defers() ? ChangeSet.of(owner).keepPrivately(cache, slot, load) : () -> {};
    }

    private void removeAtRollback(@Nullable CacheTransaction transaction, Scope entry) {
        if (transaction != null && !transaction.isReadOnly() && cache.has(Safeguard.REMOVE_AT_ROLLBACK)) {
            ChangeSet.of(transaction).addFill(cache, entry);
        }
    }

    /** Removes only an existing entry: otherwise the late loads of a popular key would invalidate each other for ever. */
    public CompletionStage<?> fillOrEvict(EntrySlot slot, Object value, long missStamp) {
        var transaction = call.transaction();
        long stamp = aged(missStamp);
        // Before the commit, other instances would load the old row again.
        boolean waits = hasDirectPuts && cache.store.isLocal() && transaction != null && transaction.defers();
        if (waits || retention().putsActAtOnce(hasDirectPuts) || ownState(slot).isChanged() || hasFailed(transaction)) {
            return put(slot, value, Set.of(), stamp);
        }
        removeAtRollback(transaction, slot.scope());
        return cache.changeOrPostpone(
                slot.scope(),
                () -> replace(slot, value, stamp)
                        .thenApply(filled -> droppedIfFailed(transaction, slot, filled))
                        .thenCompose(filled -> cache.discardUnless(filled.existing() == null, slot.scope())));
    }

    /** A read that has given up can leave the stamp 0, with which the cluster would check nothing. */
    private CompletionStage<FillResult> replace(EntrySlot slot, Object value, long stamp) {
        var tags = cache.policy.tags(slot.key(), value);
        if (!retention().evictsInDoubt() && !cache.store.isLocal()) {
            return slot.put(value, tags).thenApply(done -> new FillResult(true, null));
        }
        return stamp != 0 || cache.store.isLocal() || !cache.availability.limitsReads()
                ? slot.fill(value, tags, stamp, true)
                : cache.store
                        .whenOpen()
                        .thenCompose(open -> cache.store.stamp() == 0
                                ? slot.fill(value, tags, 0, true)
                                : cache.store.discard(slot.scope()).thenApply(done -> FillResult.NOTHING));
    }

    /** Outside of a transaction, the put replaces whatever the entry has. Within one, the key must not change before the commit. */
    public CompletionStage<?> put(EntrySlot slot, Object value, Set<String> tags) {
        var transaction = transactionOfChange();
        return transaction == null
                ? cache.changeOrPostpone(slot.scope(), () -> slot.put(value, allTags(slot, value, tags)))
                : put(slot, value, tags, transaction.defers() ? cache.store.stamp() : Put.ANY_TIME);
    }

    /** Stores the value unless its key has changed after the stamp, and otherwise evicts the key. */
    public CompletionStage<?> put(EntrySlot slot, Object value, Set<String> tags, long stamp) {
        var transaction = transactionOfChange();
        if (retention().putsActAtOnce(hasDirectPuts)) {
            if (cache.policy.isOffline()) {
                // The cluster can return before the commit, and other instances then load the old row.
                repeat(slot.scope());
            }
            return cache.changeOrPostpone(slot.scope(), () -> {
                        var all = allTags(slot, value, tags);
                        keepAfterEnd(transaction, slot, value, all);
                        return slot.put(value, all);
                    })
                    .whenComplete((stored, failure) -> {
                        if (failure != null && retention().sparesPuts()) {
                            // The transaction may still commit, and until then other callers load the old row.
                            repeat(transaction, slot.scope());
                        }
                    });
        }
        if (hasFailed(transaction)) {
            return submit(CacheChange.evicting(cache, slot.scope(), null));
        }
        if (!cache.store.allowsDelay()) {
            repeat(slot.scope());
            return cache.changeOrPostpone(slot.scope(), () -> slot.put(value, allTags(slot, value, tags)));
        }
        Held held;
        try {
            held = slot.hold(value, allTags(slot, value, tags));
        } catch (RuntimeException e) {
            repeat(slot.scope());
            return cache.changeOrPostpone(slot.scope(), () -> CompletableFuture.failedFuture(e));
        }
        long since = stamp == Put.ANY_TIME
                ? stamp
                : Math.max(stamp, ChangeSet.stampOfOwnChange(transaction, cache, slot.scope()));
        var put = CacheChange.putting(cache, slot.scope(), held, since);
        if (transaction != null && transaction.isReadOnly()) {
            put.afterRollback = AfterRollback.STORE;
        }
        return submit(put);
    }

    /** See {@link io.concord.cache.adapter.EngineCache#evictForResult}. */
    CompletionStage<Boolean> evictForResult(EntrySlot slot, AtomicLong stamp) {
        return submit(CacheChange.evicting(cache, slot.scope(), () -> slot.removeForResult(stamp)));
    }

    /** A local put waits for the commit, and keeps the object itself. The put of a suspended transaction would not wait. */
    CompletionStage<?> putLocalResult(EntrySlot slot, Object result, long stamp) {
        var transaction = call.transaction();
        return transaction != null && Suspensions.include(transaction)
                ? evict(slot)
                : put(slot, result, Set.of(), stamp);
    }

    /** The result takes the place of its method's eviction in the transaction. Without a valid stamp, that eviction stays. */
    CompletionStage<?> putSharedResult(EntrySlot slot, Object result, long stamp) {
        var transaction = call.transaction();
        if (stamp == Put.CHANGED || stamp == Put.ANY_TIME || transaction == null || hasFailed(transaction)) {
            return Stages.DONE;
        }
        CacheChange put;
        try {
            put = CacheChange.putting(
                    cache, slot.scope(), slot.holdResult(result, allTags(slot, result, Set.of())), stamp);
        } catch (RuntimeException e) {
            cache.notStored(e);
            return Stages.DONE;
        }
        if (transaction.defers() && !retention().evictionsActAtOnce() && !Suspensions.include(transaction)) {
            return submit(put);
        }
        put.isSent = true;
        put.isPrivate = transaction.isolates();
        record(transaction, put);
        return Stages.DONE;
    }

    private Retention retention() {
        return cache.store.retention();
    }

    /** Keeps the end of a transaction from removing a value that is stored now, because of an earlier load, eviction or clear. */
    private void keepAfterEnd(@Nullable CacheTransaction transaction, EntrySlot slot, Object value, Set<String> tags) {
        if (transaction == null || retention().sparesPuts()) {
            return;
        }
        boolean isCleared = false;
        for (var each = transaction; each != null; each = each.outer()) {
            isCleared |= each.changes() instanceof ChangeSet set && set.withdraw(cache, slot);
        }
        if (isCleared) {
            var again = CacheChange.putting(cache, slot.scope(), slot.hold(value, tags), Put.ANY_TIME);
            again.isSent = true;
            again.isPrivate = transaction.defers();
            again.afterRollback = AfterRollback.STORE_AFTER_CLEAR;
            record(transaction, again);
        } else if (cache.store.isLocal()) {
            plan(slot.scope(), false);
            transaction.atEnd(
                    List.of(cache, slot.identity()),
                    outcome -> outcome == Outcome.ROLLED_BACK
                            ? Stages.DONE
                            : cache.policy.atTransactionEnd(putAgain(slot, tags)));
        }
    }

    /** Other instances can have loaded the old row before the commit. Uses the present value, which may be that of a later put. */
    private CompletionStage<?> putAgain(EntrySlot slot, Set<String> tags) {
        return cache.readWithoutLimit(slot, slot::read)
                .thenCompose(read -> cache.changeOrPostpone(slot.scope(), () -> {
                    var present = read.value();
                    return (present == null ? cache.store.discard(slot.scope()) : slot.put(present, tags))
                            .thenApply(done -> true);
                }));
    }

    private Set<String> allTags(EntrySlot slot, Object value, Set<String> tags) {
        var all = new LinkedHashSet<>(cache.policy.tags(slot.key(), value));
        all.addAll(tags);
        return all;
    }

    /** Runs a conditional write of the entry, once this instance's earlier changes are settled. A waiting change is sent first. */
    public CompletionStage<FillResult> create(
            EntrySlot slot, Object value, Supplier<CompletionStage<FillResult>> write) {
        var scope = slot.scope();
        var transaction = call.transaction();
        var own = ownState(slot);
        var put = own.put() == null ? null : own.put().read();
        if (put != null) {
            return CompletableFuture.completedFuture(new FillResult(false, put));
        }
        if (own.isChanged()) {
            repeat(scope);
            cache.changeOrPostpone(scope, () -> cache.store.discard(scope));
        }
        if (retention().putsActAtOnce(hasDirectPuts)) {
            return cache.afterEarlierChanges(scope, write).thenApply(filled -> {
                if (filled.stored()) {
                    keepAfterEnd(transaction, slot, value, allTags(slot, value, Set.of()));
                }
                return filled;
            });
        }
        return cache.afterEarlierChanges(scope, write)
                .whenComplete((filled, failure) -> {
                    if (failure != null || filled.stored()) {
                        removeAtRollback(transaction, slot.scope());
                    }
                })
                .thenCompose(filled -> filled.stored() && hasFailed(transaction)
                        ? cache.changeOrPostpone(
                                scope, () -> cache.store.discard(scope).thenApply(done -> filled))
                        : CompletableFuture.completedFuture(filled));
    }

    /** Like {@link #create}, for a local cache that tolerates outages. Without a lease, the call is a read and a load. */
    CompletionStage<FillResult> createOrLoad(
            EntrySlot slot, Object value, long stamp, Supplier<CompletionStage<FillResult>> write) {
        var fixed = new TransactionalCall(cache, new CallContext.Fixed(call, call.transaction()), hasDirectPuts);
        var created = cache.store.isLeased()
                ? create(slot, value, write)
                : read(slot).thenCompose(found -> {
                    if (found.value() != null) {
                        return CompletableFuture.completedFuture(new FillResult(false, found.value()));
                    }
                    return found.loadOwner() == LoadOwner.OFFLINE || cache.policy.isOffline()
                            ? fixed.fill(slot, value, Math.min(stamp, cache.store.stamp()))
                            : fixed.create(slot, value, write);
                });
        return created.exceptionallyCompose(failure -> cache.availability.toleratesRead(failure)
                ? CompletableFuture.completedFuture(FillResult.NOTHING)
                : CompletableFuture.failedFuture(failure));
    }

    public CompletionStage<Boolean> evict(EntrySlot slot) {
        boolean hasOwnPut = ownState(slot).put() != null;
        var evicted = submit(CacheChange.evicting(cache, slot.scope(), slot::remove));
        return hasOwnPut ? evicted.thenApply(found -> true) : evicted;
    }

    /** See {@link io.concord.cache.adapter.EngineCache#evictRefused}. */
    CompletionStage<Boolean> evictLoad(EntrySlot slot) {
        return submit(CacheChange.evicting(cache, slot.scope(), null));
    }

    /** Like {@link #evictAlias}, for {@link OtherSpellings}. After the commit, no load can read the old row, so one removal is enough. */
    CompletionStage<Boolean> evictBesidePut(Key name, Supplier<CompletionStage<Boolean>> removal) {
        var transaction = transactionOfChange();
        var outer = transaction == null ? null : transaction.outer();
        return transaction != null && transaction.isEnding() && (outer == null || !outer.isolates())
                ? cache.changeOrPostpone(new Scope.One(name), removal)
                : evictAlias(name, removal);
    }

    /** Evicts another name of a key. */
    public CompletionStage<Boolean> evictAlias(Key name, Supplier<CompletionStage<Boolean>> removal) {
        return submit(CacheChange.evicting(cache, new Scope.One(name), removal));
    }

    /** See {@link io.concord.jcache.api.CachedResults#expectChange}. */
    public void plan(Scope scope, boolean isCertain) {
        var transaction = call.transaction();
        if (transaction != null
                && !transaction.open().hasEnded()
                && (cache.availability.rollsBack()
                        || (!cache.policy.isOffline() && !cache.availability.isInOutage()))) {
            ChangeSet.of(transaction).plan(new Delivery.Planned(cache, scope, isCertain));
        }
    }

    public CompletionStage<Boolean> clear() {
        return submit(CacheChange.evicting(cache, Scope.ALL, cache.store::clear));
    }

    /** Lets the transaction evict a scope at its end, which the caller changes now. */
    public void repeat(Scope scope) {
        repeat(transactionOfChange(), scope);
    }

    private void repeat(@Nullable CacheTransaction transaction, Scope scope) {
        var change = CacheChange.evicting(cache, scope, null);
        change.isSent = true;
        record(transaction, change);
    }

    /** See {@link io.concord.cache.adapter.EngineCache#evictAtEnd}. */
    void evictAtEnd(Scope scope) {
        var change = CacheChange.evicting(cache, scope, null);
        change.isSent = true;
        change.isPrivate = true;
        skipAfterRollback(change, true);
        record(call.transaction(), change);
    }

    @SuppressWarnings("deprecation")
    private @Nullable CacheTransaction transactionOfChange() {
        var own = call.transaction();
        return own == null ? ChangeGroup.collecting() : own;
    }

    /** Leaves a change to its transaction, or sends it now and lets the transaction repeat it. */
    private CompletionStage<Boolean> submit(CacheChange change) {
        var transaction = transactionOfChange();
        change.isPrivate = transaction != null && transaction.isolates();
        if (transaction != null
                && transaction.defers()
                && cache.store.allowsDelay()
                && !retention().evictionsActAtOnce()
                && (transaction.open().isEnding() || !Suspensions.include(transaction))
                && transaction.defer()) {
            change.isAwaited = transaction.open().isEnding();
            // A local put can have the cached object itself, which the transaction has changed.
            skipAfterRollback(change, change.value != null && !cache.store.isLocal());
            record(transaction, change);
        } else {
            skipAfterRollback(change, change.value == null);
            if (change.value != null && !retention().evictsInDoubt()) {
                removeAtRollback(transaction, change.scope);
            }
            change.isSent = true;
            record(transaction, change);
            Delivery.last(List.of(change), new Announcements(), Stages.DONE);
        }
        return change.first;
    }

    /** A rollback has nothing to undo for a put that still waits, or for an eviction that is done. */
    private void skipAfterRollback(CacheChange change, boolean needsNoUndo) {
        if (needsNoUndo
                && change.afterRollback == AfterRollback.EVICT
                && !retention().evictsInDoubt()) {
            change.afterRollback = AfterRollback.SKIP;
        }
    }

    private void record(@Nullable CacheTransaction transaction, CacheChange change) {
        if (transaction == null
                || transaction.open().hasEnded()
                || (change.isSent && !cache.has(Safeguard.EVICT_AT_END))) {
            return;
        }
        ChangeSet.of(transaction).add(change);
        var outer = transaction.outer();
        if (outer != null && outer.changes() instanceof ChangeSet set) {
            set.forgetLoads(change);
        }
    }
}
