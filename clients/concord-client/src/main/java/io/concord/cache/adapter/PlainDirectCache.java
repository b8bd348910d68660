package io.concord.cache.adapter;

import static java.util.Objects.requireNonNull;

import io.concord.cache.backend.Stages;
import io.concord.jcache.api.CallContext;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** A {@link DirectCache} whose policy knows the transaction of each thread, if there are any. The client and CDI use it. */
public final class PlainDirectCache implements DirectCache {
    private final FailurePolicy policy;
    private final EngineCache results;
    private final DirectCalls calls;

    /** @param results the cache that was opened with this policy */
    public PlainDirectCache(FailurePolicy policy, EngineCache results) {
        this.policy = policy;
        this.results = results.withoutRefreshes();
        this.calls = new DirectCalls(results, policy);
    }

    @Override
    public EngineCache engine() {
        return results;
    }

    @Override
    public DirectCalls calls() {
        return calls;
    }

    @Override
    public CallContext context() {
        return policy;
    }

    @Override
    public Object get(Object key, Supplier<Object> loader) {
        return results.get(key, () -> requireNonNull(LoadingThreads.during(loader::get)));
    }

    @Override
    public <T> Loaded<T> load(Supplier<T> loader) {
        return new Loaded<>(requireNonNull(LoadingThreads.during(loader::get)), UnaryOperator.identity());
    }

    /** The start of a transaction may be only an estimate, so a put counts from its call. */
    @Override
    public OptionalLong beginPuts() {
        if (policy.transaction() == null) {
            return OptionalLong.empty();
        }
        results.refreshStamp().toCompletableFuture().join();
        return OptionalLong.of(results.stamp());
    }

    @Override
    public void change(Function<EngineCache, CompletionStage<?>> changes) {
        policy.await(startChange(policy, changes));
    }

    /**
     * Like {@link #change}, but blocks no thread, and takes the transaction from a call's context. The stage completes when the caller may
     * continue. In a transaction that is at once, because its end sends the changes and waits.
     */
    public CompletionStage<?> changeAsync(CallContext call, Function<EngineCache, CompletionStage<?>> changes) {
        return policy.awaited(startChange(call, changes), false);
    }

    private CompletionStage<?> startChange(CallContext call, Function<EngineCache, CompletionStage<?>> changes) {
        var transaction = call.transaction();
        if (transaction == null) {
            return changes.apply(results.in(call));
        }
        var sentNow = new AtomicReference<CompletionStage<?>>(Stages.DONE);
        var isStarting = new AtomicBoolean(true);
        transaction.write(false, () -> changes.apply(results.in(new CallContext.Fixed(call, transaction))), sent -> {
            if (isStarting.get()) {
                sentNow.set(sent);
            } else {
                policy.await(sent);
            }
        });
        isStarting.set(false);
        return requireNonNull(sentNow.get());
    }

    /** See {@link FailurePolicy#flush}. */
    public CompletableFuture<?> flush() {
        return policy.flush(results);
    }
}
