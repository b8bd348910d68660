package io.concord.spring;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.reactive.ReactiveFlowKt;
import org.reactivestreams.Publisher;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.scheduling.annotation.Async;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Cached methods of each return type, with a body that the test gives. */
public class Orders {
    static final String CACHE = "orders";

    /** The asynchronous methods without an executor of their own. */
    enum Kind {
        FUTURE,
        SYNC_FUTURE,
        STAGE,
        SYNC_STAGE,
        MONO,
        SYNC_MONO,
        FLUX,
        PUBLISHER,
        FLOW,
        SYNC_FLOW;

        CompletableFuture<Object> call(Orders orders, Object key) {
            return switch (this) {
                case FUTURE -> orders.future(key);
                case SYNC_FUTURE -> orders.syncedFuture(key);
                case STAGE -> orders.stage(key).toCompletableFuture();
                case SYNC_STAGE -> orders.syncedStage(key).toCompletableFuture();
                case MONO -> only(orders.mono(key));
                case SYNC_MONO -> only(orders.syncedMono(key));
                case FLUX -> only(orders.flux(key));
                case PUBLISHER -> only(orders.publisher(key));
                case FLOW -> only(ReactiveFlowKt.asPublisher(orders.flow(key)));
                case SYNC_FLOW -> only(ReactiveFlowKt.asPublisher(orders.syncedFlow(key)));
            };
        }

        private static CompletableFuture<Object> only(Publisher<Object> publisher) {
            return Flux.from(publisher).single().toFuture();
        }
    }

    private final UnaryOperator<Object> body;

    Orders(UnaryOperator<Object> body) {
        this.body = body;
    }

    private Object run(Object key) {
        return body.apply(key);
    }

    @Cacheable(CACHE)
    public Object plain(Object key) {
        return run(key);
    }

    @Cacheable(cacheNames = CACHE, sync = true)
    public Object synced(Object key) {
        return run(key);
    }

    @Cacheable(cacheNames = CACHE, key = "#p0[0]")
    public CompletableFuture<Object> first(List<Object> ids, List<Object> log) {
        log.add("run");
        return CompletableFuture.completedFuture(ids.get(0));
    }

    @CachePut(CACHE)
    public Object put(Object key) {
        return run(key);
    }

    @CachePut(CACHE)
    public Flux<Object> putFlux(Object key) {
        return Flux.just(run(key));
    }

    @CacheEvict(CACHE)
    public void evict(Object key) {}

    @Cacheable(cacheNames = CACHE, key = "1", sync = true)
    public CompletableFuture<String> given(CompletableFuture<String> result) {
        return result;
    }

    @Cacheable(CACHE)
    public CompletableFuture<Object> future(Object key) {
        return CompletableFuture.completedFuture(run(key));
    }

    @Cacheable(cacheNames = CACHE, sync = true)
    public CompletableFuture<Object> syncedFuture(Object key) {
        return CompletableFuture.completedFuture(run(key));
    }

    @Async
    @Cacheable(CACHE)
    public CompletableFuture<Object> async(Object key) {
        return CompletableFuture.completedFuture(run(key));
    }

    @Async
    @Cacheable(cacheNames = CACHE, sync = true)
    public CompletableFuture<Object> syncedAsync(Object key) {
        return CompletableFuture.completedFuture(run(key));
    }

    @Cacheable(CACHE)
    public CompletionStage<Object> stage(Object key) {
        return CompletableFuture.completedFuture(run(key));
    }

    @Cacheable(cacheNames = CACHE, sync = true)
    public CompletionStage<Object> syncedStage(Object key) {
        return CompletableFuture.completedFuture(run(key));
    }

    @Cacheable(CACHE)
    public Mono<Object> mono(Object key) {
        return Mono.fromSupplier(() -> run(key));
    }

    @Cacheable(cacheNames = CACHE, sync = true)
    public Mono<Object> syncedMono(Object key) {
        return Mono.fromSupplier(() -> run(key));
    }

    @Cacheable(CACHE)
    public Flux<Object> flux(Object key) {
        return Flux.just(run(key));
    }

    @Cacheable(CACHE)
    public Publisher<Object> publisher(Object key) {
        return Flux.just(run(key));
    }

    @Cacheable(CACHE)
    public Flow<Object> flow(Object key) {
        return ReactiveFlowKt.asFlow(Flux.just(run(key)));
    }

    @Cacheable(cacheNames = CACHE, sync = true)
    public Flow<Object> syncedFlow(Object key) {
        return ReactiveFlowKt.asFlow(Flux.just(run(key)));
    }
}
