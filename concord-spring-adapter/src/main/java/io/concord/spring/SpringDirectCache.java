package io.concord.spring;

import static java.util.Objects.requireNonNull;

import io.concord.cache.adapter.DirectCache;
import io.concord.cache.adapter.DirectCalls;
import io.concord.cache.adapter.EngineCache;
import io.concord.cache.adapter.FailurePolicy;
import io.concord.cache.adapter.LocalHits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Lets a cache that the application has built itself, as with Caffeine's builder, take part in Spring's transactions. Its calls follow the
 * same rules as the application's own calls of a Spring cache.
 */
record SpringDirectCache(ConcordSpringCache cache) implements DirectCache {
    @Override
    public EngineCache engine() {
        return cache.methods.results;
    }

    @Override
    public EngineCache results() {
        return cache.methods.in(null);
    }

    @Override
    public DirectCalls calls() {
        return cache.calls;
    }

    @Override
    public LocalHits hits() {
        return key -> cache.hasPlainHits && FollowedLoads.current() == null ? cache.calls.find(key) : null;
    }

    @Override
    public FailurePolicy context() {
        return cache.methods;
    }

    @Override
    public Object get(Object key, Supplier<Object> loader) {
        return cache.readOrLoad(key, loader::get);
    }

    @Override
    public <T> Loaded<T> load(Supplier<T> loader) {
        var follower = cache.methods.follower;
        if (follower == null) {
            return DirectCache.super.load(loader);
        }
        var result = new AtomicReference<T>();
        var basis = new AtomicReference<DatabaseFollower.Basis>();
        FollowedLoads.record(
                follower,
                true,
                () -> {
                    result.set(DirectCache.super.load(loader).result());
                    return result.get() instanceof CompletableFuture<?> future
                            ? future
                            : CompletableFuture.completedFuture(result.get());
                },
                basis::set);
        return new Loaded<>(
                requireNonNull(result.get()), value -> new FollowedValues.Followed(value, requireNonNull(basis.get())));
    }

    @Override
    public boolean followsDatabase() {
        return cache.methods.follower != null;
    }

    @Override
    public void change(Function<EngineCache, CompletionStage<?>> changes) {
        cache.writes.send(new Writes.Write(null, Writes.Kind.EVICTION, null, changes), false, (handler, failure) -> {
            throw failure;
        });
    }
}
