package io.concord.jcache;

import io.concord.core.model.Key;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.LocalState;
import io.concord.jcache.local.LocalEntries;
import io.concord.jcache.local.LocalSlot;
import io.concord.jcache.local.LocalView;
import io.concord.jcache.local.ResultParts;
import io.concord.jcache.management.CacheStatistics;
import io.concord.jcache.operation.Caller;
import io.concord.jcache.operation.ResultEntries;
import io.concord.jcache.result.ResultCall;
import io.concord.jcache.result.ResultState;
import io.concord.jcache.result.ResultStore.FillResult;
import io.concord.jcache.result.ResultStore.Slot;
import io.concord.jcache.result.Scope;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The results of a cache with {@code values=local}. While the cluster is too old for that, they are shared. */
final class LocalResults extends ClusteredResults {
    private static final Object ABSENT = new Object();

    private final LocalEntries values;
    private final CacheStatistics statistics;

    LocalResults(ClusteredCache<Object, Object> cache, ResultEntries entries, LocalEntries values, ResultState state) {
        super(cache, entries, state);
        this.values = values;
        this.statistics = cache.open().wiring().statistics();
    }

    private LocalResults(LocalResults same, CallContext call, boolean hasDirectPuts) {
        super(same, call, hasDirectPuts);
        this.values = same.values;
        this.statistics = same.statistics;
    }

    @Override
    public CachedResults in(CallContext context) {
        return new LocalResults(this, context, hasDirectPuts);
    }

    @Override
    public CachedResults forDirectPuts() {
        return new LocalResults(this, call, true);
    }

    @Override
    void beforePut(Slot slot, Object value) {
        if (hasDirectPuts && slot instanceof LocalSlot local) {
            local.watchPut(value);
        }
    }

    @Override
    public ResultParts parts() {
        return new ResultParts(entries, values, state);
    }

    @Override
    public Optional<LocalState> localState() {
        return Optional.of(new LocalView(values, state));
    }

    @Override
    public boolean isLocal() {
        return values.isLocal();
    }

    @Override
    public CompletionStage<?> whenReady() {
        return policy.isOffline() || !isLocal()
                ? CompletableFuture.completedFuture(true)
                : values.whenValid()
                        .exceptionally(
                                failure -> policy.isMiss(Objects.requireNonNullElse(failure.getCause(), failure)));
    }

    @Override
    public CompletionStage<?> refreshStamp() {
        return isLocal() ? whenReady() : super.refreshStamp();
    }

    @Override
    public @Nullable Object get(Object key) {
        var value = ResultCall.hasPrivateState(call) ? null : values.readFromMemory(key, state, ABSENT);
        if (value == ABSENT) {
            statistics.localMiss();
            return null;
        }
        return value != null ? value : super.get(key);
    }

    @Override
    @Nullable Object localHit(Object key) {
        return isLocal() && !ResultCall.hasPrivateState(call)
                ? values.readFromMemory(key, state, null)
                : super.localHit(key);
    }

    @Override
    Slot slot(Object key, Caller caller) {
        return isLocal() ? values.slot(key, caller, state, hasDirectPuts) : super.slot(key, caller);
    }

    @Override
    List<Key> aliases(Slot slot) {
        return slot instanceof LocalSlot local ? values.keys().aliases(local.named()) : super.aliases(slot);
    }

    @Override
    CompletionStage<Boolean> evictName(Object key, Key name) {
        return isLocal() ? rules().evictName(name) : super.evictName(key, name);
    }

    @Override
    public void expectChange(@Nullable Object key, boolean isCertain) {
        if (key == null) {
            rules().expect(Scope.ALL, isCertain);
        } else if (isLocal()) {
            var slot = slot(key, steps);
            rules().expect(slot.scope(), isCertain);
            aliases(slot).forEach(alias -> rules().expect(new Scope.One(alias), isCertain));
        }
    }

    @Override
    Object keyForLoad(Slot slot) {
        return slot instanceof LocalSlot ? slot.key() : super.keyForLoad(slot);
    }

    @Override
    public Supplier<@Nullable Object> snapshotKey(Object key) {
        return values.keys().snapshot(key);
    }

    @Override
    public Supplier<@Nullable Object> snapshotValue(Object value) {
        return isLocal() ? () -> value : super.snapshotValue(value);
    }

    @Override
    public long stamp() {
        return values.stamp();
    }

    @Override
    Slot slotToCreate(Object key) {
        return isLocal() ? slot(key, steps) : super.slotToCreate(key);
    }

    @Override
    CompletionStage<FillResult> create(Slot slot, Object value, Set<String> tags) {
        if (!(slot instanceof LocalSlot local)) {
            return super.create(slot, value, tags);
        }
        return values.whenValid()
                .thenCompose(valid -> isLocal()
                        ? CompletableFuture.completedFuture(
                                valid ? local.create(value, tags) : new FillResult(false, null))
                        : super.create(slot, value, tags));
    }

    @Override
    public CompletionStage<Boolean> evict(Object key) {
        long since = System.nanoTime();
        boolean had = values.find(entries.stored(key)) != null;
        return super.evict(key).thenApply(found -> {
            statistics.removals(had && !found ? 1 : 0, since);
            return had || found;
        });
    }

    @Override
    public CompletionStage<Boolean> clear() {
        boolean had = !values.isEmpty();
        return super.clear().thenApply(found -> had || found);
    }
}
