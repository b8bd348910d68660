package io.concord.jcache;

import io.concord.core.model.Key;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.ConcordCacheException;
import io.concord.jcache.api.HitVerifier;
import io.concord.jcache.api.ResultPolicy;
import io.concord.jcache.api.UndecodableException;
import io.concord.jcache.api.UnsupportedKeyException;
import io.concord.jcache.local.ResultParts;
import io.concord.jcache.near.NearCache;
import io.concord.jcache.operation.Caller;
import io.concord.jcache.operation.CallerThread;
import io.concord.jcache.operation.LocalReads;
import io.concord.jcache.operation.ResultEntries;
import io.concord.jcache.result.ResultCall;
import io.concord.jcache.result.ResultState;
import io.concord.jcache.result.ResultStore.FillResult;
import io.concord.jcache.result.ResultStore.ReadResult;
import io.concord.jcache.result.ResultStore.Slot;
import io.concord.jcache.result.Scope;
import io.concord.jcache.result.SharedLoads;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Connects the callers of cached methods to {@link ResultCall}: encodes their keys and lets their threads wait. */
// Justification: the stages complete with null for a miss.
@SuppressWarnings("NullAway")
sealed class ClusteredResults implements CachedResults, ResultParts.Source permits LocalResults {
    private final ClusteredCache<Object, Object> cache;
    final Caller steps;
    final ResultPolicy policy;
    final ResultEntries entries;
    final ResultState state;
    private final Snapshots snapshots;
    private final LocalReads<Object> local;
    private final NearCache near;
    private final Predicate<Key> settled;
    private final SharedLoads loads;
    final CallContext call;

    /** Whether this is the view {@link #forDirectPuts}. */
    final boolean hasDirectPuts;

    ClusteredResults(ClusteredCache<Object, Object> cache, ResultEntries entries, ResultState state) {
        var background = entries.background();
        this.cache = cache;
        this.steps = background.where();
        this.policy = state.policy();
        this.entries = entries;
        this.state = state;
        var store = background.wiring().store();
        this.snapshots = new Snapshots(store.keys(), store.values());
        this.local = cache.open().local();
        this.near = background.wiring().store().near();
        this.settled = state::isSettled;
        this.loads = new SharedLoads(state);
        this.call = policy;
        this.hasDirectPuts = false;
    }

    ClusteredResults(ClusteredResults same, CallContext call, boolean hasDirectPuts) {
        this.cache = same.cache;
        this.steps = same.steps;
        this.policy = same.policy;
        this.entries = same.entries;
        this.state = same.state;
        this.snapshots = same.snapshots;
        this.local = same.local;
        this.near = same.near;
        this.settled = same.settled;
        this.loads = same.loads;
        this.call = call;
        this.hasDirectPuts = hasDirectPuts;
    }

    @Override
    public CachedResults in(CallContext context) {
        return new ClusteredResults(this, context, hasDirectPuts);
    }

    @Override
    public CachedResults forDirectPuts() {
        return new ClusteredResults(this, call, true);
    }

    @Override
    public boolean keepsEntries() {
        return entries.keepsEntries();
    }

    @Override
    public HitVerifier verifier() {
        var open = cache.open();
        return new ResultVerifier(
                this,
                cache.getName(),
                open.settings().current().isPrivate(),
                open.wiring().store().connection()::nanoTime);
    }

    final ResultCall rules() {
        return new ResultCall(state, call, hasDirectPuts);
    }

    @Override
    public ResultParts parts() {
        return new ResultParts(entries, null, state);
    }

    Slot slot(Object key, Caller caller) {
        return entries.slot(key, caller, call.resultType());
    }

    List<Key> aliases(Slot slot) {
        return entries.aliases(slot.key());
    }

    Object keyForLoad(Slot slot) {
        return slot.scope() instanceof Scope.One one ? snapshots.forLoad(slot.key(), one.name()) : slot.key();
    }

    @Nullable Object localHit(Object key) {
        return skipsCopies() || ResultCall.hasPrivateState(call)
                ? null
                : local.read(entries.stored(key), settled, () -> entries.checked(call.resultType()));
    }

    private boolean skipsCopies() {
        return near.isBounded() && call.isLoading();
    }

    @Override
    public @Nullable Object get(Object key) {
        var hit = localHit(key);
        return hit != null ? hit : awaitRead(key);
    }

    private @Nullable Object awaitRead(Object key) {
        var caller = new CallerThread(steps);
        try {
            return caller.await(read(key, caller));
        } catch (ConcordCacheException e) {
            if (!caller.isWaiting() && policy.isMiss(e)) {
                return null;
            }
            throw e;
        }
    }

    @Override
    public Object get(Object key, Supplier<Object> loader) {
        var hit = localHit(key);
        return hit != null ? hit : awaitLoad(key, loader);
    }

    private Object awaitLoad(Object key, Supplier<Object> loader) {
        var caller = new CallerThread(steps);
        var loaded = new AtomicReference<Object>();
        try {
            return caller.await(load(key, caller, () -> {
                loaded.set(loader.get());
                return CompletableFuture.completedFuture(loaded.get());
            }));
        } catch (ConcordCacheException e) {
            if (caller.isWaiting() || (loaded.get() == null && !policy.isMiss(e))) {
                throw e;
            }
            return Objects.requireNonNullElseGet(loaded.get(), loader);
        }
    }

    @Override
    public CompletionStage<@Nullable Object> getAsync(Object key) {
        var hit = localHit(key);
        return hit != null ? CompletableFuture.completedFuture(hit) : read(key, steps);
    }

    @Override
    public CompletionStage<Object> getAsync(Object key, Supplier<CompletionStage<Object>> loader, Executor executor) {
        var hit = localHit(key);
        return hit != null ? CompletableFuture.completedFuture(hit) : load(key, executor::execute, loader);
    }

    private CompletionStage<Object> read(Object key, Caller caller) {
        var slot = readable(key, caller);
        return slot == null
                ? CompletableFuture.completedFuture(null)
                : rules().read(slot).thenApply(ReadResult::value);
    }

    private CompletionStage<Object> load(Object key, Caller caller, Supplier<CompletionStage<Object>> untimed) {
        Supplier<CompletionStage<Object>> loader = () -> entries.activity().timed(untimed);
        var slot = readable(key, caller);
        var kept = slot == null ? key : keyForLoad(slot);
        if (kept != key) {
            slot = readable(kept, caller);
        }
        return slot == null
                ? CompletableFuture.completedFuture(loader).thenComposeAsync(Supplier::get, caller)
                : loads.readOrLoad(call, slot, loader);
    }

    /** Returns null if the key cannot be stored and that counts as a miss. */
    private @Nullable Slot readable(Object key, Caller caller) {
        try {
            var slot = slot(key, caller);
            if (skipsCopies() && slot.scope() instanceof Scope.One one) {
                near.invalidate(one.name());
            }
            return slot;
        } catch (UnsupportedKeyException e) {
            entries.count(false, System.nanoTime());
            entries.notRead(e);
            if (policy.isMiss(e)) {
                return null;
            }
            throw e;
        }
    }

    private <T> CompletionStage<T> write(Object key, Function<Slot, CompletionStage<T>> write) {
        try {
            return write.apply(slot(key, steps));
        } catch (UnsupportedKeyException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** If the key is not cached here, removes the entries that other clients may have for it, and then fails. */
    private <T> CompletionStage<T> change(Object key, Function<Slot, CompletionStage<T>> change) {
        try {
            var slot = slot(key, steps);
            var aliases = aliases(slot);
            return aliases.isEmpty()
                    ? change.apply(slot)
                    : evictAll(key, aliases).thenCombine(change.apply(slot), (evicted, result) -> result);
        } catch (UnsupportedKeyException e) {
            return evictAll(key, entries.namesToEvict(key)).thenCompose(evicted -> CompletableFuture.failedFuture(e));
        }
    }

    private <T> CompletionStage<T> store(Object key, Object value, Function<Slot, CompletionStage<T>> put) {
        return change(key, slot -> {
            beforePut(slot, value);
            return put.apply(slot);
        });
    }

    void beforePut(Slot slot, Object value) {}

    private CompletionStage<?> evictAll(Object key, Collection<Key> names) {
        return CompletableFuture.allOf(names.stream()
                .map(name -> evictName(key, name).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new));
    }

    CompletionStage<Boolean> evictName(Object key, Key name) {
        return rules().evict(entries.slot(key, name, steps, null));
    }

    @Override
    public Supplier<@Nullable Object> snapshotKey(Object key) {
        return snapshots.ofKey(key);
    }

    @Override
    public Supplier<@Nullable Object> snapshotValue(Object value) {
        return snapshots.ofValue(value);
    }

    @Override
    public void countLoad(long sinceNanos) {
        entries.activity().loaded(sinceNanos);
    }

    @Override
    public long stamp() {
        return entries.stamp();
    }

    @Override
    public long stampAt(long nanos) {
        return entries.stampAt(nanos);
    }

    @Override
    public CompletionStage<?> refreshStamp() {
        return policy.isOffline()
                ? CompletableFuture.completedFuture(false)
                : entries.whenOpen()
                        .thenCompose(open -> entries.stamps().fetch())
                        .handle((done, failure) -> failure == null
                                || policy.isMiss(Objects.requireNonNullElse(failure.getCause(), failure)));
    }

    @Override
    public CompletionStage<?> fill(Object key, Object value, long stamp) {
        return write(key, slot -> rules().fill(slot, value, stamp)).exceptionally(failure -> {
            entries.notStored(failure);
            policy.notStored(failure);
            return null;
        });
    }

    @Override
    public CompletionStage<?> fillOrEvict(Object key, Object value, long stamp) {
        return store(key, value, slot -> rules().fillOrEvict(slot, value, stamp));
    }

    @Override
    public CompletionStage<?> put(Object key, Object value, Set<String> tags) {
        return store(key, value, slot -> rules().put(slot, value, tags));
    }

    @Override
    public CompletionStage<?> put(Object key, Object value, Set<String> tags, long stamp) {
        return store(key, value, slot -> rules().put(slot, value, tags, stamp));
    }

    @Override
    public CompletionStage<@Nullable Object> putIfAbsent(Object key, Object value) {
        var tags = policy.tags(key, value);
        try {
            var slot = slotToCreate(key);
            return rules().create(slot, value, () -> create(slot, value, tags)).thenApply(FillResult::existing);
        } catch (UnsupportedKeyException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** The caller relies on an entry, so the rules of JCache for keys apply. */
    Slot slotToCreate(Object key) {
        return entries.slot(key, entries.name(key), steps, call.resultType());
    }

    CompletionStage<FillResult> create(Slot slot, Object value, Set<String> tags) {
        return create(slot, value, tags, false);
    }

    private CompletionStage<FillResult> create(Slot slot, Object value, Set<String> tags, boolean undecodable) {
        var key = entries.stored(slot.key());
        var created = undecodable
                ? cache.putIfAbsentOrUndecodableAsync(key, value, tags)
                : cache.putIfAbsentTaggedAsync(key, value, tags);
        return created.thenCompose(done ->
                done ? CompletableFuture.completedFuture(new FillResult(true, null)) : existing(slot, value, tags));
    }

    private CompletionStage<FillResult> existing(Slot slot, Object value, Set<String> tags) {
        return slot.read()
                .thenCompose(readResult -> readResult.value() == null
                        ? create(slot, value, tags, false)
                        : CompletableFuture.completedFuture(new FillResult(false, readResult.value())))
                .exceptionallyCompose(
                        failure -> failure.getCause() instanceof UndecodableException cause && policy.isMiss(cause)
                                ? create(slot, value, tags, true)
                                : CompletableFuture.failedFuture(failure));
    }

    @Override
    public CompletionStage<Boolean> evict(Object key) {
        return change(key, rules()::evict);
    }

    @Override
    public CompletionStage<Boolean> clear() {
        return rules().clear();
    }

    @Override
    public CompletionStage<?> beforeTagEviction() {
        return state.beforeTagEviction();
    }

    @Override
    public void repeatTagEviction(String tag) {
        rules().repeat(new Scope.Tagged(tag));
    }

    @Override
    public void evictTagLater(String tag) {
        state.evictLater(new Scope.Tagged(tag));
    }

    @Override
    public CompletionStage<?> flush() {
        return state.flush();
    }
}
