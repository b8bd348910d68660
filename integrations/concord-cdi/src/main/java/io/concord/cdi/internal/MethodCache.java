package io.concord.cdi.internal;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.IndeterminateException;
import io.concord.jcache.api.Outage;
import io.concord.jcache.api.ResultMode;
import io.concord.jcache.api.ResultPolicy;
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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.cache.integration.CacheWriterException;
import org.jspecify.annotations.Nullable;

/** One cache as annotated methods use it. Waits for each write, and decides which failures reach the caller. */
final class MethodCache implements ResultPolicy {
    private static final System.Logger LOG = System.getLogger(MethodCache.class.getName());

    // The client asks the policy for these on the calling thread. They are set only during a call of the client.
    private static final ThreadLocal<Optional<Transactions.Joined>> TRANSACTION = new ThreadLocal<>();
    private static final ThreadLocal<Type> RESULT_TYPE = new ThreadLocal<>();

    private static final ThreadLocal<Boolean> LOADING = ThreadLocal.withInitial(() -> false);

    private final String name;
    private final Transactions transactions;
    private final ResultMode mode;
    private final Outage outage;
    private final CachedResults results;
    private final AtomicLong unstored = new AtomicLong();
    private final AtomicLong warnedMinute = new AtomicLong(Long.MIN_VALUE);

    MethodCache(ConcordCache<Object, Object> cache, Transactions transactions, Outage outage) {
        this.name = cache.getName();
        this.transactions = transactions;
        this.outage = outage;
        this.mode = cache.resultMode(Optional.empty(), Optional.empty());
        this.results = cache.results(this);
    }

    /** The result of a read, which can store the value that is loaded afterwards. */
    final class Lookup {
        final @Nullable Object value;
        private final Supplier<@Nullable Object> keyAtCall;
        private final Type type;
        private final long stamp;
        private final long missedNanos;
        private final Optional<Transactions.Joined> transaction;

        private Lookup(Object key, Type type, boolean skipGet) {
            this.type = type;
            this.value = with(RESULT_TYPE, type, () -> results.get(key));
            this.stamp = results.stamp();
            this.missedNanos = value == null ? System.nanoTime() : 0;
            this.transaction =
                    value == null || skipGet ? Optional.ofNullable(transactions.current()) : Optional.empty();
            this.keyAtCall = value == null || skipGet ? results.snapshotKey(key) : () -> key;
        }

        void fill(@Nullable Object loaded) {
            if (value == null) {
                results.countLoad(missedNanos);
            }
            var key = keyAtCall.get();
            if (key != null && loaded != null) {
                await(with(
                        TRANSACTION,
                        transaction,
                        () -> with(RESULT_TYPE, type, () -> results.fill(key, loaded, stamp))));
            }
        }

        void replace(@Nullable Object loaded) {
            var key = keyAtCall.get();
            if (key != null) {
                new Changes(transaction, new CacheTransaction(), true)
                        .store(key, loaded, present -> results.fillOrEvict(key, present, stamp));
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
        var transaction = Optional.ofNullable(transactions.current());
        // The start of a JTA transaction is only an estimate, so a put counts from its call.
        if (puts) {
            results.refreshStamp().toCompletableFuture().join();
        }
        return new Changes(transaction, ofCall, atOnce);
    }

    /** The changes of one call. They belong to its transaction, also if its result completes on another thread. */
    final class Changes {
        private final Optional<Transactions.Joined> transaction;
        private final CacheTransaction batch;
        private final boolean atOnce;
        private final long stamp = results.stamp();

        private Changes(Optional<Transactions.Joined> transaction, CacheTransaction ofCall, boolean atOnce) {
            this.transaction = transaction;
            this.batch = transaction.map(Transactions.Joined::changes).orElse(ofCall);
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
            store(key, value, present -> results.put(key, present, Set.of(), stamp));
        }

        void evict(Object key) {
            write(() -> results.evict(key), MethodCache.this::await);
        }

        void clear() {
            write(results::clear, MethodCache.this::await);
        }

        private void store(Object key, @Nullable Object value, Function<Object, CompletionStage<?>> store) {
            if (value == null) {
                evict(key);
                return;
            }
            write(() -> CompletableFuture.completedFuture(value).thenCompose(store::apply), stored -> {
                try {
                    await(stored);
                } catch (UnavailableException | IndeterminateException | CacheWriterException e) {
                    throw e;
                } catch (RuntimeException e) {
                    // Fails if the old value stays, for example without the permission to write.
                    await(with(TRANSACTION, transaction, () -> results.evict(key)));
                    notStored(e);
                }
            });
        }

        private void write(Supplier<CompletionStage<?>> change, Consumer<CompletionStage<?>> waiting) {
            batch.write(atOnce, () -> with(TRANSACTION, transaction, change), waiting);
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
        return isOffline()
                ? CompletableFuture.completedFuture(false)
                : write.<Object>thenApply(done -> true)
                        .exceptionallyCompose(failure -> isTolerated(failure)
                                ? CompletableFuture.completedFuture(false)
                                : CompletableFuture.failedFuture(failure));
    }

    private boolean isTolerated(Throwable failure) {
        return !mode.needsCluster() && outage.explains(name, failure);
    }

    @Override
    public Optional<ResultMode> mode() {
        return Optional.of(mode);
    }

    @Override
    public boolean isOffline() {
        return !mode.needsCluster() && outage.isPresent();
    }

    private static <T, R extends @Nullable Object> R with(ThreadLocal<T> local, @Nullable T value, Supplier<R> action) {
        local.set(value);
        try {
            return action.get();
        } finally {
            local.remove();
        }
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
    public boolean isLoading() {
        return LOADING.get();
    }

    @Override
    public boolean isMiss(Throwable failure) {
        return failure instanceof UnsupportedKeyException
                || failure instanceof UndecodableException
                || isTolerated(failure);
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
    public Type resultType() {
        return Objects.requireNonNullElse(RESULT_TYPE.get(), Object.class);
    }

    @Override
    public @Nullable CacheTransaction transaction() {
        return joined().map(Transactions.Joined::changes).orElse(null);
    }

    @Override
    public OptionalLong oldestData() {
        return joined().map(joined -> OptionalLong.of(joined.beganNanos())).orElse(OptionalLong.empty());
    }

    private Optional<Transactions.Joined> joined() {
        return Objects.requireNonNullElseGet(TRANSACTION.get(), () -> Optional.ofNullable(transactions.current()));
    }

    @Override
    public CompletionStage<?> atTransactionEnd(CompletionStage<?> write) {
        return logged(awaited(write), "call or transaction");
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
