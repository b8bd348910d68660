package io.concord.cdi.internal;

import io.concord.cache.internal.Availability;
import io.concord.cache.internal.DirectCache;
import io.concord.cache.internal.KeptPuts;
import io.concord.cache.internal.MethodResults;
import io.concord.cache.internal.Refresh;
import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.CallContext;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.IndeterminateException;
import io.concord.jcache.api.Outage;
import io.concord.jcache.api.UnavailableException;
import io.concord.jcache.api.UndecodableException;
import io.concord.jcache.api.UnsupportedKeyException;
import java.lang.System.Logger.Level;
import java.lang.reflect.Type;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongBiFunction;
import java.util.function.UnaryOperator;
import javax.cache.integration.CacheWriterException;
import org.jspecify.annotations.Nullable;

/** One cache as annotated methods use it. Waits for each write, and decides which failures reach the caller. */
final class MethodCache implements Availability.Policy {
    private static final System.Logger LOG = System.getLogger(MethodCache.class.getName());

    private static final ThreadLocal<Boolean> LOADING = ThreadLocal.withInitial(() -> false);

    private final String name;
    private final Availability availability;
    private final Transactions transactions;

    private final CachedResults results;
    private final @Nullable ToLongBiFunction<Object, Object> weigher;
    private final AtomicLong unstored = new AtomicLong();
    private final AtomicLong warnedMinute = new AtomicLong(Long.MIN_VALUE);

    MethodCache(
            ConcordCache<Object, Object> cache,
            Transactions transactions,
            Outage outage,
            @Nullable ToLongBiFunction<Object, Object> weigher) {
        this.weigher = weigher;
        this.name = cache.getName();
        this.availability = new Availability(name, cache.resultMode(Optional.empty(), Optional.empty()), outage);
        this.transactions = transactions;

        this.results = cache.results(this);
    }

    @Override
    public Availability availability() {
        return availability;
    }

    /** A call that looks for its transaction only if the client asks, because a hit needs none. */
    private record Read(Transactions transactions, Type resultType) implements CallContext {
        @Override
        public @Nullable CacheTransaction transaction() {
            var joined = transactions.current();
            return joined == null ? null : joined.changes();
        }

        @Override
        public boolean isLoading() {
            return LOADING.get();
        }
    }

    /** Returns the context of a call in this thread's transaction. Any thread can use it. */
    private CallContext.Fixed context(Type type) {
        var joined = transactions.current();
        return new CallContext.Fixed(
                joined == null ? null : joined.changes(),
                joined == null ? OptionalLong.empty() : OptionalLong.of(joined.beganNanos()),
                type,
                LOADING.get(),
                false);
    }

    /** The result of a read, which can store the value that is loaded afterwards. */
    final class Lookup {
        /** Null also if this caller must refresh the value. */
        final @Nullable Object value;

        private final @Nullable Refresh refresh;
        private final Supplier<@Nullable Object> keyAtCall;
        private final long stamp;
        private final long missedNanos;
        private final CallContext load;

        private Lookup(Object key, Type type, boolean skipGet) {
            var read = new Read(transactions, type);
            var own = results.in(read);
            var found = own.get(key);
            this.refresh = found == null || skipGet || found instanceof Exception ? null : Refresh.claim(own, key);
            this.value = refresh == null ? found : null;
            this.stamp = results.stamp();
            this.missedNanos = value == null ? System.nanoTime() : 0;
            this.load = value == null || skipGet ? context(type) : read;
            this.keyAtCall = value == null || skipGet ? results.snapshotKey(key) : () -> key;
        }

        void fill(@Nullable Object loaded) {
            if (value == null) {
                results.countLoad(missedNanos);
            }
            var key = keyAtCall.get();
            if (key != null && loaded != null) {
                await(results.in(load).fill(key, loaded, stamp));
            } else if (key != null && results instanceof MethodResults unstorable) {
                unstorable.returned(key, null, stamp);
            }
            if (refresh != null) {
                refresh.succeed();
            }
        }

        boolean isRefresh() {
            return refresh != null;
        }

        void failed() {
            if (refresh != null) {
                refresh.postpone();
            }
        }

        void replace(@Nullable Object loaded) {
            var key = keyAtCall.get();
            if (key != null) {
                var changes = new Changes(load, new CacheTransaction(), true);
                changes.store(key, loaded, present -> changes.own.fillOrEvict(key, present, stamp));
            }
        }
    }

    Lookup lookUp(Object key, Type type, boolean skipGet) {
        return new Lookup(key, type, skipGet);
    }

    /**
     * Begins the change of a call, before its method runs.
     *
     * @param ofCall takes the change if the thread has no transaction
     * @param atOnce whether the change must not wait for the others
     */
    Changes begin(CacheTransaction ofCall, boolean atOnce, boolean puts) {
        var call = context(Object.class);
        // The start of a JTA transaction is only an estimate, so a put counts from its call.
        if (puts && !KeptPuts.in(results)) {
            results.refreshStamp().toCompletableFuture().join();
        }
        return new Changes(call, ofCall, atOnce);
    }

    /** The changes of one call. They belong to its transaction, also if its result completes on another thread. */
    final class Changes {
        private final CallContext call;
        private final CachedResults own;
        private final CacheTransaction batch;
        private final boolean atOnce;
        private final long stamp = results.stamp();

        private Changes(CallContext call, CacheTransaction ofCall, boolean atOnce) {
            this.call = call;
            this.batch = Objects.requireNonNullElse(call.transaction(), ofCall);
            this.own = results.in(new CallContext.Fixed(call, batch));
            this.atOnce = atOnce;
        }

        /** Returns a later put of the key and the value as they are now. Without a value, it is an eviction. */
        Runnable later(Object key, @Nullable Object value) {
            var keyNow = results.snapshotKey(key);
            var valueNow = value == null ? null : results.snapshotValue(value);
            return () -> {
                var known = keyNow.get();
                if (known != null) {
                    put(known, valueNow == null ? null : valueNow.get());
                }
            };
        }

        void put(Object key, @Nullable Object value) {
            store(key, value, present -> own.put(key, present, Set.of(), stamp));
        }

        void evict(Object key) {
            batch.write(atOnce, () -> own.evict(key), MethodCache.this::await);
        }

        void clear() {
            batch.write(atOnce, own::clear, MethodCache.this::await);
        }

        private void store(Object key, @Nullable Object value, Function<Object, CompletionStage<?>> store) {
            if (value == null) {
                evict(key);
                return;
            }
            batch.write(atOnce, () -> CompletableFuture.completedFuture(value).thenCompose(store::apply), stored -> {
                try {
                    await(stored);
                } catch (UnavailableException | IndeterminateException | CacheWriterException e) {
                    throw e;
                } catch (RuntimeException e) {
                    if (KeptPuts.in(results)) {
                        throw e;
                    }
                    // Fails if the old value stays, for example without the permission to write.
                    await(results.in(call).evict(key));
                    notStored(e);
                }
            });
        }
    }

    /** The calls of a cache that the application has built. */
    final class Direct implements DirectCache {
        @Override
        public CachedResults engine() {
            return results.in(context());
        }

        @Override
        public CallContext context() {
            return MethodCache.this.context(Object.class);
        }

        @Override
        public <T> Loaded<T> load(Supplier<T> loader) {
            var nested = LOADING.get();
            LOADING.set(true);
            try {
                return new Loaded<>(loader.get(), UnaryOperator.identity());
            } finally {
                LOADING.set(nested);
            }
        }

        @Override
        public OptionalLong beginPuts() {
            return transactions.current() == null
                    ? OptionalLong.empty()
                    : OptionalLong.of(begin(new CacheTransaction(), false, true).stamp);
        }

        @Override
        public void change(Function<CachedResults, CompletionStage<?>> changes) {
            var call = context();
            var transaction = call.transaction();
            if (transaction == null) {
                await(changes.apply(results.in(call)));
            } else {
                transaction.write(false, () -> changes.apply(results.in(call)), MethodCache.this::await);
            }
        }
    }

    private void await(CompletionStage<?> write) {
        try {
            awaited(write).toCompletableFuture().join();
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof UnsupportedKeyException)) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
            notStored(e.getCause());
        }
    }

    /** Returns the stage that the caller of a write waits for. The client resends a write that an outage has stopped. */
    private CompletionStage<?> awaited(CompletionStage<?> write) {
        return availability.skipsChanges()
                ? CompletableFuture.completedFuture(false)
                : write.<Object>thenApply(done -> true)
                        .exceptionallyCompose(
                                failure -> availability.toleratesRead(failure) && !availability.failsChanges()
                                        ? CompletableFuture.completedFuture(false)
                                        : CompletableFuture.failedFuture(failure));
    }

    CompletableFuture<?> flush() {
        return logged(CompletableFuture.completedFuture(results).thenCompose(CachedResults::flush), "application");
    }

    long unstoredResults() {
        return unstored.get();
    }

    /** Runs the body of a method whose result is cached. */
    static @Nullable Object loading(Advice.Body body) throws Exception {
        var nested = LOADING.get();
        LOADING.set(true);
        try {
            return body.run();
        } finally {
            LOADING.set(nested);
        }
    }

    @Override
    public OptionalLong weight(Object key, Object value) {
        return weigher == null ? OptionalLong.empty() : OptionalLong.of(weigher.applyAsLong(key, value));
    }

    @Override
    public boolean isMiss(Throwable failure) {
        return failure instanceof UnsupportedKeyException
                || failure instanceof UndecodableException
                || availability.toleratesRead(failure);
    }

    @Override
    public void notStored(Throwable failure) {
        unstored.incrementAndGet();
        long minute = TimeUnit.NANOSECONDS.toMinutes(System.nanoTime());
        if (warnedMinute.getAndSet(minute) != minute) {
            LOG.log(Level.WARNING, () -> "cache '" + name + "': a result is not cached: " + failure.getMessage());
        }
    }

    @Override
    public CompletionStage<?> atTransactionEnd(CompletionStage<?> write) {
        var ended = awaited(write)
                .thenApply(done -> true)
                .exceptionallyCompose(failure -> availability.toleratesRead(failure)
                        ? CompletableFuture.completedFuture(false)
                        : CompletableFuture.failedFuture(failure));
        return logged(ended, "call or transaction");
    }

    private CompletableFuture<?> logged(CompletionStage<?> write, String ended) {
        return write.toCompletableFuture().handle((done, failure) -> {
            if (failure != null) {
                LOG.log(
                        Level.WARNING,
                        "cache '" + name + "' may hold an old value: an eviction failed at the end of the " + ended,
                        failure);
            }
            return true;
        });
    }
}
