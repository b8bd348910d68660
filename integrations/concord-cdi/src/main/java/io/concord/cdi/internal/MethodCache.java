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
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.cache.integration.CacheWriterException;
import org.jspecify.annotations.Nullable;

/** One cache as annotated methods use it. Waits for each write, and decides which failures reach the caller. */
final class MethodCache implements ResultPolicy {
    private static final System.Logger LOG = System.getLogger(MethodCache.class.getName());

    // The client asks the policy for these on the calling thread. They are set only during a call of the client.
    private static final ThreadLocal<CacheTransaction> TRANSACTION = new ThreadLocal<>();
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

        private Lookup(Object key, Type type, boolean skipGet) {
            this.type = type;
            this.value = with(RESULT_TYPE, type, () -> results.get(key));
            this.stamp = results.stamp();
            this.missedNanos = value == null ? System.nanoTime() : 0;
            this.keyAtCall = value == null || skipGet ? results.snapshotKey(key) : () -> key;
        }

        void fill(@Nullable Object loaded) {
            if (value == null) {
                results.countLoad(missedNanos);
            }
            var key = keyAtCall.get();
            if (key != null && loaded != null) {
                write(
                        () -> with(RESULT_TYPE, type, () -> results.fill(key, loaded, stamp)),
                        () -> CompletableFuture.completedFuture(false));
            }
        }

        void replace(@Nullable Object loaded) {
            var key = keyAtCall.get();
            if (key == null) {
                return;
            }
            change(key, loaded, present -> results.fillOrEvict(key, present, stamp));
        }
    }

    Lookup lookUp(Object key, Type type, boolean skipGet) {
        return new Lookup(key, type, skipGet);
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
        change(key, value, present -> results.put(key, present, Set.of()));
    }

    void evict(Object key) {
        write(() -> results.evict(key), () -> results.evict(key));
    }

    void clear() {
        write(results::clear, results::clear);
    }

    private void change(Object key, @Nullable Object value, Function<Object, CompletionStage<?>> store) {
        if (value == null) {
            evict(key);
            return;
        }
        try {
            write(() -> store.apply(value), () -> results.evict(key));
        } catch (UnavailableException | IndeterminateException | CacheWriterException e) {
            throw e;
        } catch (RuntimeException e) {
            // Fails if the old value stays, for example without the permission to write.
            evict(key);
            notStored(e);
        }
    }

    private void write(Supplier<CompletionStage<?>> write, Supplier<CompletionStage<?>> cautious) {
        try {
            awaited(transactions.start(transaction -> with(TRANSACTION, transaction, write), cautious))
                    .toCompletableFuture()
                    .join();
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof UnsupportedKeyException)) {
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
            notStored(e.getCause());
        }
    }

    /** Returns the stage that the caller of a write waits for. The client resends a write that an outage has stopped. */
    CompletionStage<?> awaited(CompletionStage<?> write) {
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
        return TRANSACTION.get();
    }

    @Override
    public CompletionStage<?> atTransactionEnd(CompletionStage<?> write) {
        return logged(awaited(write), "transaction");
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
