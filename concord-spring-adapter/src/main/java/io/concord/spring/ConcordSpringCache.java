package io.concord.spring;

import io.concord.jcache.api.CacheTransaction;
import io.concord.jcache.api.CachedResults;
import io.concord.jcache.api.ConcordCache;
import io.concord.jcache.api.Outage;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.interceptor.CacheErrorHandler;
import org.springframework.cache.interceptor.SimpleCacheErrorHandler;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/**
 * A Spring cache in a Concord cluster, shared by all JVMs that use the cluster. {@code putIfAbsent} is atomic, and {@code clear}
 * is a single operation of the cluster. Safe for concurrent use.
 *
 * <p>If {@code get} or {@code retrieve} have a loader, one caller loads the value for all JVMs. If the key changes during a load,
 * the loaded value is returned but not stored. See {@code docs/caches/cache-consistency.md}.
 *
 * <p>A key that cannot be stored, such as an object without {@code equals}, is never cached: reads miss, and puts and evictions
 * do nothing. Only {@code putIfAbsent} throws {@link io.concord.jcache.api.UnsupportedKeyException}.
 *
 * <p>{@code retrieve} waits for the cluster only in a thread's transaction, and for a method of {@code @Async}. Otherwise, code that
 * depends on its result runs on the manager's executor. All other methods
 * wait for the cluster, at most {@code concord.client.timeout-millis}, unless {@link CacheSettings#awaitWrites} says otherwise.
 *
 * <p>With {@link #isLocal local values}, each JVM keeps and loads its own objects, for any key. See {@code
 * docs/caches/local-caches.md}.
 */
public class ConcordSpringCache extends AbstractValueAdaptingCache {
    private static final CacheErrorHandler THROWING = new SimpleCacheErrorHandler();

    private final ConcordCache<Object, Object> cache;
    private final CacheSettings settings;
    private final FailurePolicy policy;
    private final CachedResults results;
    private final Executor continuations;
    private final Retrievals retrievals;
    private final Puts puts;
    private final UnwrappedAdvice unwrapped = new UnwrappedAdvice();
    private final DirectMisses directMisses = new DirectMisses();

    /** A write that is ready to start. Only a load is no change. */
    record Write(boolean isLoad, Supplier<CompletionStage<?>> start) {}

    /** Carries the exception of a loader to all callers that wait for it. */
    private static final class LoadFailure extends RuntimeException {
        private static final long serialVersionUID = 1;

        LoadFailure(Throwable cause) {
            super(cause);
        }
    }

    ConcordSpringCache(
            ConcordCache<Object, Object> cache,
            CacheSettings settings,
            Outage outage,
            ConcordCacheManagerBuilder given) {
        super(settings.allowNullValues());
        this.cache = cache;
        this.settings = settings;
        this.policy = new FailurePolicy(cache, settings, outage, given.tagResolver());
        this.results = cache.results(policy);
        this.continuations = given.continuations();
        this.puts = new Puts(this, results, policy, directMisses);
        this.retrievals = new Retrievals(this, results, continuations);
    }

    @Override
    public final String getName() {
        return cache.getName();
    }

    /** Returns the JCache cache, which offers all features of Concord. */
    @Override
    public final ConcordCache<Object, Object> getNativeCache() {
        return cache;
    }

    public final CacheSettings getSettings() {
        return settings;
    }

    /** Returns whether the values stay in this instance. */
    public final boolean isLocal() {
        return results.isLocal();
    }

    /** Returns how many changes failed after their transaction had committed. Each of them is logged. */
    public final long getFailuresAfterCommit() {
        return policy.failuresAfterCommit.get();
    }

    /** Returns how many operations were skipped because their key cannot be stored. */
    public final long getUnsupportedKeys() {
        return policy.unsupportedKeys.count();
    }

    /** Returns how many results were not stored, for example because the cache was full. */
    public final long getUnstoredResults() {
        return policy.unstoredResults.count();
    }

    final void failedAfterCommit(String what, Throwable failure) {
        policy.failedAfterCommit(what, failure);
    }

    final CachedResults results() {
        return results;
    }

    /** Waits for a recent stamp, so that a put does not take an old change for a race. */
    final void refreshStamp() {
        if (settings.awaitWrites()) {
            results.refreshStamp().toCompletableFuture().join();
        }
    }

    /** Makes this thread's next put a change, because it follows the thread's own eviction. */
    final void forgetMiss() {
        directMisses.forget();
    }

    @Override
    protected @Nullable Object lookup(Object key) {
        Object found = null;
        try {
            found = results.get(key);
            return found;
        } finally {
            // An error handler may turn a failure into a miss.
            if (found == null) {
                missed(MethodCall.current(), key);
            }
        }
    }

    private void missed(@Nullable MethodCall call, Object key) {
        if (call != null) {
            call.settleChanges();
            call.missed(new MethodCall.Miss(this, key, results.snapshotKey(key), results.stamp()));
            return;
        }
        unwrapped.check(getName());
        if (settings.eviction().evictable().orElse(true)) {
            directMisses.missed(key, results.stamp());
        }
    }

    /**
     * Returns the value, loading it if necessary. Callers that wait for the same load get the same object.
     *
     * @throws ValueRetrievalException if the loader fails, also for callers that wait for its result
     */
    @Override
    @SuppressWarnings("unchecked")
    public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
        try {
            return (T) fromStoreValue(results.get(key, () -> loaded(valueLoader)));
        } catch (LoadFailure e) {
            throw new ValueRetrievalException(key, valueLoader, e.getCause());
        }
    }

    // Justification: Spring expects every failure of a loader as the cause of its exception.
    @SuppressWarnings("CatchingUnchecked")
    private Object loaded(Callable<?> loader) {
        try {
            return toStoreValue(LoadingThreads.during(loader::call));
        } catch (Throwable e) {
            throw new LoadFailure(e);
        }
    }

    /** Completes with a {@code ValueWrapper}, or with null if the key does not exist. */
    @Override
    // Justification: only Spring's interceptor can get null instead of a future. Other callers need no check.
    @SuppressWarnings("NullAway")
    public CompletableFuture<?> retrieve(Object key) {
        if (MethodCall.current() == null) {
            unwrapped.check(getName());
        }
        return retrievals.read(key, this::toValueWrapper);
    }

    @Override
    @SuppressWarnings("unchecked")
    public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
        if (MethodCall.current() == null) {
            unwrapped.check(getName());
        }
        Supplier<CompletionStage<Object>> loader = () -> CompletableFuture.completedFuture(valueLoader)
                .thenCompose(body -> Objects.requireNonNull(LoadingThreads.during(body::get)))
                .<Object>thenApply(this::toStoreValue)
                .exceptionallyCompose(
                        failure -> CompletableFuture.failedFuture(new LoadFailure(Stages.cause(failure))));
        return MethodCall.completingWithin(null, retrievals.load(key, loader).handle((stored, failure) -> {
            if (failure != null) {
                throw new CompletionException(
                        Stages.cause(failure) instanceof LoadFailure load ? load.getCause() : failure);
            }
            return (T) fromStoreValue(stored);
        }));
    }

    /**
     * If the value cannot be stored, removes the old one and fails. For the result or exception of a cached method, the failure is
     * only logged and counted.
     */
    @Override
    public void put(Object key, @Nullable Object value) {
        write(
                puts.prepare(key, value, false),
                false,
                (handler, failure) -> handler.handleCachePutError(failure, this, key, value));
    }

    /** Decides now whether a put is a load or a change. It stores the key and the value as they are now. */
    final Write preparePut(Object key, @Nullable Object value) {
        return puts.prepare(key, value, true);
    }

    final Object storable(Object key, @Nullable Object value) {
        if (value == null && !isAllowNullValues()) {
            evict(key);
        }
        return toStoreValue(value);
    }

    /**
     * Like {@link #put}, but gives the entry these tags in addition to those of the settings and the resolver. Takes place
     * immediately, even within a transaction.
     *
     * @throws IllegalArgumentException if there are more than 8 tags in all, or one of them is not 1 to 128 bytes of UTF-8
     */
    public void putTagged(Object key, @Nullable Object value, Set<String> tags) {
        directMisses.take(key);
        var stored = storable(key, value);
        Stages.await(policy.awaited(results.put(key, stored, tags), false));
    }

    /** Fails while the cluster is unavailable, whatever the settings: only the cluster can tell that no other value is stored. */
    @Override
    public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
        directMisses.take(key);
        return toValueWrapper(Stages.await(results.putIfAbsent(key, toStoreValue(value))));
    }

    @Override
    public void evict(Object key) {
        remove(key, false);
    }

    @Override
    public boolean evictIfPresent(Object key) {
        return remove(key, true);
    }

    /** Removes the entries with this cache's key prefix, or all entries if it has none. */
    @Override
    public void clear() {
        removeAll(false);
    }

    @Override
    public boolean invalidate() {
        return removeAll(true);
    }

    private boolean remove(Object key, boolean atOnce) {
        return write(
                prepareEvict(key), atOnce, (handler, failure) -> handler.handleCacheEvictError(failure, this, key));
    }

    private boolean removeAll(boolean atOnce) {
        return write(prepareClear(), atOnce, (handler, failure) -> handler.handleCacheClearError(failure, this));
    }

    final Write prepareEvict(Object key) {
        directMisses.take(key);
        return new Write(false, () -> results.evict(key));
    }

    final Write prepareClear() {
        forgetMiss();
        return new Write(false, results::clear);
    }

    /** Starts a write at the end of a transaction. */
    final void write(CacheTransaction ending, Write write, Consumer<RuntimeException> failed) {
        Consumer<CompletionStage<?>> waiting = stage -> await(stage, failed);
        ending.write(
                false,
                () -> CompletableFuture.completedFuture(write)
                        .thenCompose(due -> due.start().get()),
                waiting);
    }

    /**
     * Starts a write, or leaves it to the next batch of its call or transaction. Waits for it as the settings say. Returns whether it
     * is known to have found an entry.
     *
     * @param report gets a failure that this method cannot throw any more
     */
    private boolean write(Write write, boolean atOnce, BiConsumer<CacheErrorHandler, RuntimeException> report) {
        var call = MethodCall.current();
        Consumer<RuntimeException> failed =
                failure -> report.accept(call == null ? THROWING : call.aspect().getErrorHandler(), failure);
        var transaction =
                write.isLoad() ? null : call == null ? DatabaseWork.transaction() : call.transactionOfChange();
        if (transaction == null) {
            boolean found = awaitNow(write.start().get(), call, atOnce, failed);
            if (!write.isLoad()) {
                DatabaseWork.noteStep();
            }
            return found;
        }
        var found = new CompletableFuture<Boolean>();
        boolean cannotWait =
                atOnce || DatabaseWork.hasCommittedParts() || (call != null && CachedMethod.mayHaveDecorator(call));
        transaction.write(cannotWait, write.start(), stage -> {
            if (!found.isDone()) {
                found.complete(awaitNow(stage, call, atOnce, failed));
            } else if (call == null || !call.isReplaying()) {
                await(stage, failed);
            }
        });
        found.complete(false);
        return found.join();
    }

    /** For an asynchronous method, its result waits, and gets the failure. */
    private boolean awaitNow(
            CompletionStage<?> write, @Nullable MethodCall call, boolean always, Consumer<RuntimeException> failed) {
        var awaited = policy.awaited(write, always);
        if (call != null && call.isAsynchronous()) {
            call.asynchronous().endAfter(awaited, continuations, failed);
            return false;
        }
        return (call == null || !call.isReplaying()) && Stages.await(awaited);
    }

    private void await(CompletionStage<?> write, Consumer<RuntimeException> failed) {
        try {
            Stages.await(policy.awaited(write, false));
        } catch (RuntimeException e) {
            failed.accept(e);
        }
    }
}
