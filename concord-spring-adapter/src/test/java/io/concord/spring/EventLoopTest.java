package io.concord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.concord.jcache.api.Values;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import kotlin.Metadata;
import kotlin.coroutines.Continuation;
import kotlinx.coroutines.Dispatchers;
import kotlinx.coroutines.ExecutorsKt;
import kotlinx.coroutines.reactor.MonoKt;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.aop.framework.Advised;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Asynchronous methods leave an event loop free while the cluster does not answer. */
@Timeout(20)
@Tag("boot-3")
class EventLoopTest {
    private final LocalInstances instances = new LocalInstances();
    private final Scheduler loop = Schedulers.newSingle("loop");
    private final AtomicInteger runs = new AtomicInteger();
    private final Mono<Object> source = Mono.fromSupplier(runs::incrementAndGet);

    /** Suspending functions as interceptors see them: the last parameter is a continuation, and the body returns a {@code Mono}. */
    @Metadata
    @CacheConfig(cacheNames = "prices")
    static class Shop {
        @Cacheable(key = "1")
        public Object read(Mono<Object> body, Continuation<Object> caller) {
            return body;
        }

        @Cacheable(key = "1", sync = true)
        public Object readOnce(Mono<Object> body, Continuation<Object> caller) {
            return body;
        }

        @Cacheable(key = "1")
        @CachePut(key = "1", condition = "false")
        public Object readOrRefresh(Mono<Object> body, Continuation<Object> caller) {
            return body;
        }

        @CachePut(key = "1")
        public Object put(Mono<Object> body, Continuation<Object> caller) {
            return body;
        }

        @CacheEvict(key = "1")
        public Object evict(Mono<Object> body, Continuation<Object> caller) {
            return body;
        }

        @CacheEvict(key = "1", beforeInvocation = true)
        public CompletableFuture<Object> refuse() {
            throw new IllegalArgumentException("refused");
        }
    }

    static class Decorated {
        @Bean
        @Primary
        Boxing boxing(ConcordCacheManager manager) {
            return new Boxing(manager);
        }
    }

    private interface Suspending {
        Object call(Mono<Object> body, Continuation<Object> caller);
    }

    @AfterEach
    void close() {
        loop.dispose();
        instances.close();
    }

    private Shop start(CacheSettings settings, Class<?>... beans) {
        var shop = instances
                .start(builder -> builder.cacheDefaults(settings), beans)
                .beans()
                .getBean(Shop.class);
        // Spring's own call of the body needs a class of Kotlin's compiler.
        ((Advised) shop)
                .addAdvice((MethodInterceptor) call -> call.getMethod().invoke(call.getThis(), call.getArguments()));
        return shop;
    }

    /** Returns when the function has given its thread back. */
    private CompletableFuture<Object> launch(Suspending function, Mono<Object> body, boolean onReactor) {
        var dispatcher = onReactor ? Dispatchers.getUnconfined() : ExecutorsKt.from((Executor) Runnable::run);
        var call = MonoKt.<Object>mono(dispatcher, (scope, caller) -> function.call(body, caller));
        return onReactor
                ? CompletableFuture.supplyAsync(call::toFuture, loop::schedule).join()
                : call.toFuture();
    }

    @ParameterizedTest
    @CsvSource({"LOCAL,true", "LOCAL,false", "SHARED,true", "SHARED,false"})
    void a_suspending_function_gives_its_thread_back(Values values, boolean onReactor) {
        var shop = start(CacheSettings.DEFAULTS.withValues(values), Shop.class);
        var outage = instances.store.makeUnavailable();

        var calls = Stream.<Suspending>of(shop::read, shop::readOnce, shop::readOrRefresh, shop::put, shop::evict)
                .map(function -> launch(function, source, onReactor))
                .toList();
        outage.close();

        assertThat(calls).map(CompletableFuture::join).doesNotContainNull();
    }

    @ParameterizedTest
    @CsvSource({"LOCAL,false", "SHARED,false", "SHARED,true"})
    void a_suspending_function_has_hits_until_its_key_changes(Values values, boolean isDecorated) {
        var shop = start(
                CacheSettings.DEFAULTS.withValues(values), Shop.class, isDecorated ? Decorated.class : Object.class);

        var results = Stream.<Suspending>of(
                        shop::read, shop::read, shop::readOrRefresh, shop::put, shop::read, shop::evict, shop::read)
                .map(function ->
                        launch(function, source, values == Values.SHARED).join());

        assertThat(results).containsExactly(1, 1, 1, 2, 2, 3, 4);
    }

    @ParameterizedTest
    @EnumSource(Values.class)
    void a_verified_hit_of_a_suspending_function_survives_its_source(Values values) {
        var shop = start(CacheSettings.DEFAULTS.withValues(values).withVerify(1), Shop.class);
        launch(shop::read, source, false).join();

        var results = Stream.<Suspending>of(shop::read, shop::readOnce)
                .map(function -> launch(function, Mono.error(new IOException("down")), false)
                        .join());

        assertThat(results).containsExactly(1, 1);
    }

    @Test
    void a_local_read_on_an_event_loop_ends_without_the_cluster() {
        var shop = start(LocalInstances.LOCAL, Shop.class);
        var outage = instances.store.makeUnavailable();

        try (outage) {
            assertThat(launch(shop::read, source, true).join()).isEqualTo(1);
        }
    }

    @Test
    void the_exception_of_a_method_follows_its_early_eviction() {
        var shop = instances.start(builder -> builder, Shop.class).beans().getBean(Shop.class);
        var outage = instances.store.makeUnavailable();

        var result = CompletableFuture.supplyAsync(shop::refuse, loop::schedule).join();

        assertThat(result).isNotDone();
        outage.close();
        assertThatThrownBy(result::join).hasRootCauseMessage("refused");
    }
}
