package io.concord.jcache.operation;

import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Precondition;
import io.concord.core.model.Tags;
import io.concord.core.model.Value;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.ConcordCaches;
import io.concord.jcache.api.RefusedException;
import io.concord.jcache.codec.MethodKeys;
import io.concord.jcache.near.LocalCopies;
import io.concord.jcache.result.ResultState;
import io.concord.jcache.result.ResultStore;
import io.concord.jcache.result.Scope;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The entries of a cache as {@link ResultState} uses them. Reads leave the statistics to {@link #count}. */
final class ResultEntries implements ResultStore {
    private final ConcordCache<?, ?> cache;
    private final Call<Object, Object> background;
    private final CacheWiring<Object, Object> wiring;
    private final CacheWiring<Object, Object> reading;
    private final Call<Object, Object> filling;
    private final String prefix;
    private final MethodKeys<Object> keys;

    /** Types that even a new result did not fit, after an unchecked cast. Checking them would make every call a miss. */
    private final Set<Type> unreliable = ConcurrentHashMap.newKeySet();

    ResultEntries(ConcordCache<?, ?> cache, Call<Object, Object> background, String prefix) {
        this.cache = cache;
        this.background = background;
        this.wiring = background.wiring();
        this.reading = readsThrough() ? wiring : wiring.withoutStatistics();
        this.filling = new Call<>(wiring.withUnreadableAsMiss(), background.where());
        this.prefix = prefix;
        this.keys = wiring.store().keys().ofMethods();
    }

    /** With read-through, only the read itself can tell a hit from a miss. */
    private boolean readsThrough() {
        return wiring.loader().onMiss() && wiring.loader().isConfigured();
    }

    Object stored(Object key) {
        return prefix.isEmpty() ? key : List.of(prefix, key);
    }

    /** A loader or writer must see every call, so its cache keeps the rules of JCache for keys. */
    Slot slot(Object key, Caller caller, @Nullable Type resultType) {
        requireOpen();
        wiring.arguments().key(stored(key));
        var name = readsThrough() || wiring.writer().isConfigured() ? name(key) : keys.encode(stored(key));
        return slot(key, name, caller, resultType);
    }

    Slot slot(Object key, Key name, Caller caller, @Nullable Type resultType) {
        requireOpen();
        return new EntrySlot(key, name, new Call<>(reading.expecting(checked(resultType)), caller), resultType);
    }

    Key name(Object key) {
        return background.name(stored(key));
    }

    /** Returns the names of the entries that other clients may have for a key without a slot. */
    Set<Key> namesToEvict(Object key) {
        return wiring.writer().isConfigured() ? Set.of() : keys.namesToEvict(stored(key));
    }

    /** Returns the other names under which equal keys are cached. */
    List<Key> aliases(Object key) {
        var all = wiring.writer().isConfigured() ? Set.<Key>of() : keys.aliases(stored(key));
        return all.isEmpty()
                ? List.of()
                : all.stream().filter(alias -> !alias.equals(name(key))).toList();
    }

    /** Returns the type that values must fit, or null if they are not checked. */
    @Nullable Type checked(@Nullable Type resultType) {
        return resultType == null || (!unreliable.isEmpty() && unreliable.contains(resultType)) ? null : resultType;
    }

    private void requireOpen() {
        if (cache.isClosed()) {
            throw new IllegalStateException("cache '" + cache.getName() + "' is closed");
        }
    }

    @Override
    public long stamp() {
        return background.stamp();
    }

    /** Only with a coherent near cache. A writer must get the value before the caller can change it. */
    @Override
    public boolean fillsInBackground() {
        return wiring.store().near() instanceof LocalCopies copies
                && !copies.isBounded()
                && !wiring.writer().isConfigured();
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    /** Uses the JDK's timer: that of the manager drops its tasks when it closes, and callers would wait for ever. */
    @Override
    public Runnable after(long nanos, Runnable task) {
        var due = new CompletableFuture<Boolean>().completeOnTimeout(true, nanos, TimeUnit.NANOSECONDS);
        due.thenAccept(over -> {
            if (over) {
                task.run();
            }
        });
        return () -> due.complete(false);
    }

    @Override
    public void count(boolean hit, long sinceNanos) {
        if (!readsThrough()) {
            wiring.statistics().get(hit, sinceNanos);
        }
    }

    @Override
    public CompletionStage<Boolean> clear() {
        requireOpen();
        return new Removals<>(background).removeAll(range()).thenApply(count -> count > 0);
    }

    private KeyRange range() {
        return prefix.isEmpty()
                ? KeyRange.ALL
                : KeyRange.prefix(wiring.store().keys().beginning(List.of(prefix)));
    }

    @Override
    public CompletionStage<?> discard(Scope scope) {
        requireOpen();
        if (scope instanceof Scope.Tagged tagged) {
            return cache.getCacheManager().unwrap(ConcordCaches.class).evictTagAsync(tagged.tag());
        }
        return scope instanceof Scope.One one
                ? background.access().delete(one.name(), Precondition.none(), false)
                : background.access().deleteAll(range(), false);
    }

    /** Reads on the caller's executor. Writes continue if the caller is interrupted. */
    private final class EntrySlot implements Slot {
        private final Object key;
        private final Key name;
        private final Call<Object, Object> call;
        private final @Nullable Type resultType;

        EntrySlot(Object key, Key name, Call<Object, Object> call, @Nullable Type resultType) {
            this.resultType = resultType;
            this.key = key;
            this.name = name;
            this.call = call;
        }

        @Override
        public Object key() {
            return key;
        }

        @Override
        public Scope scope() {
            return new Scope.One(name);
        }

        @Override
        public Executor caller() {
            return call.where();
        }

        @Override
        public boolean isAwaited() {
            return call.where().isWaiting();
        }

        @Override
        public CompletionStage<Look> read() {
            return new Reads<>(reader())
                    .get(stored(key), name)
                    .thenApply(state -> new Look(state.value(), Turn.UNDECIDED));
        }

        /** A read may have waited for a fill, which has found that the method's type cannot be checked. */
        private Call<Object, Object> reader() {
            return checked(call.wiring().store().resultType()) == null ? new Call<>(reading, call.where()) : call;
        }

        /** The claim is the only request, unless a read does more than ask the cluster. */
        @Override
        public CompletionStage<Look> claim(long loader, int millis) {
            requireOpen();
            if (readsThrough()) {
                return read();
            }
            if (stamp() != 0 && wiring.store().near().isOff() && new Reads<>(call).looks()) {
                return claimed(loader, millis);
            }
            return read().thenCompose(look -> look.value() != null || stamp() == 0
                    ? CompletableFuture.completedFuture(look)
                    : claimed(loader, millis));
        }

        private CompletionStage<Look> claimed(long loader, int millis) {
            return reader().access()
                    .claim(name, loader, millis)
                    .thenApply(found -> found.map(state ->
                                    new Look(state.value(), state.revision() == 0 ? Turn.MINE : Turn.UNDECIDED))
                            .orElseGet(() -> new Look(null, Turn.ANOTHERS)))
                    .exceptionallyCompose(failure -> failure.getCause() instanceof RefusedException
                            ? read()
                            : CompletableFuture.failedFuture(failure));
        }

        @Override
        public void release(long loader) {
            filling.access().claim(name, loader, 0);
        }

        @Override
        public CompletionStage<Filled> fill(Object value, Set<String> tags, long stamp, boolean replacing) {
            var content = call.encoded(
                    name, stored(key), value, Tags.of(tags), resultType == null ? Object.class : resultType);
            if (replacing
                    && (stamp == 0
                            || wiring.writer().isConfigured()
                            || !wiring.expiry().isFixed())) {
                return put(value, content).thenApply(put -> new Filled(true, null));
            }
            long since = System.nanoTime();
            var expiry = wiring.expiry().forCreation();
            if (expiry.isEmpty()) {
                return CompletableFuture.completedFuture(new Filled(false, null));
            }
            var fill = new Step.Fill(content, expiry.get(), stamp);
            var access = new Call<>(
                            filling.wiring().expecting(call.wiring().store().resultType()), filling.where())
                    .access();
            return call.onceNotified(access.fill(name, fill, replacing ? Precondition.none() : Precondition.absent())
                    .thenCompose(written -> isUndecodable(written)
                            ? access.fill(name, fill, written.before().unchanged())
                                    .thenApply(replaced -> {
                                        distrustTypeUnlessFits(content.value());
                                        return replaced;
                                    })
                            : CompletableFuture.completedFuture(written))
                    .thenApply(written -> {
                        if (!written.changed()) {
                            return Done.unchanged(
                                    new Filled(false, written.before().value()));
                        }
                        wiring.writer().write(stored(key), value);
                        wiring.statistics().puts(1, since);
                        return new Done<>(new Filled(true, null), written.revision());
                    }));
        }

        private void distrustTypeUnlessFits(Value loaded) {
            var store = call.wiring().store().withUnreadableAsMiss();
            if (store.resultType() != null && store.decoded(name, loaded) == null) {
                unreliable.add(store.resultType());
            }
        }

        private static boolean isUndecodable(Written<?> written) {
            return !written.changed()
                    && written.before().revision() != 0
                    && !written.before().isPresent();
        }

        @Override
        public CompletionStage<Confirmation> put(Object value, Set<String> tags) {
            return put(value, call.encoded(name, stored(key), value, Tags.of(tags), resultType));
        }

        private CompletionStage<Confirmation> put(Object value, Content content) {
            return new Writes<>(background)
                    .put(new Writes.Encoded<>(stored(key), name, content), value)
                    .thenApply(done -> confirmation(content, new AtomicLong(done.revision())));
        }

        /** Follows its own revisions, because an outer transaction confirms a put again. */
        private Confirmation confirmation(Content content, AtomicLong revision) {
            return () -> background
                    .access()
                    .put(name, content, Precondition.revisionIn(revision.get()), Expiry.kept(), false)
                    .thenApply(again -> {
                        if (again.changed()) {
                            revision.set(again.revision());
                        }
                        return again.changed();
                    });
        }

        @Override
        public CompletionStage<Boolean> remove() {
            return new Removals<>(background).removeNamed(stored(key), name);
        }
    }
}
