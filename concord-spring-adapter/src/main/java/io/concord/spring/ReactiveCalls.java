package io.concord.spring;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/**
 * Makes a {@link MethodCall} current in the operators that Spring puts between the body of a reactive method and its caller. Loaded
 * only if Reactor is present.
 */
final class ReactiveCalls {
    private static final ReactiveAdapterRegistry ADAPTERS = ReactiveAdapterRegistry.getSharedInstance();

    private ReactiveCalls() {}

    static boolean isOnNonBlockingThread() {
        return Schedulers.isInNonBlockingThread();
    }

    static boolean isReactive(Method method) {
        var adapter = ADAPTERS.getAdapter(method.getReturnType());
        return (adapter != null && method.getReturnType().isAssignableFrom(adapter.getReactiveType()))
                || KotlinDetector.isSuspendingFunction(method);
    }

    /** Spring expects the declared type with {@code sync}. Otherwise it may cast the result to Reactor's types. */
    static Object fromBody(Object result, MethodCall call) {
        var adapter = ADAPTERS.getAdapter(result.getClass());
        if (adapter == null) {
            return result;
        }
        var body = bounded(loading(adapter.toPublisher(result), call), null, call);
        if (CachedMethod.isSync(call)) {
            return converted(body, adapter);
        }
        var expected = call.asynchronous().read() == null ? adapter : declared(call, adapter);
        return expected.isMultiValue()
                ? withSnapshots(body, call).doOnComplete(() -> call.beforePuts(null))
                : body.singleOrEmpty().doOnSuccess(call::beforePuts);
    }

    private static Flux<Object> loading(Publisher<Object> body, MethodCall call) {
        var source = Flux.from(body);
        return call.storesResult()
                ? Flux.from(subscriber -> LoadingThreads.during(() -> source.subscribeWith(subscriber)))
                : source;
    }

    private static Flux<Object> withSnapshots(Flux<Object> body, MethodCall call) {
        var cache = call.storingCache();
        return cache == null
                ? body
                : Flux.defer(() -> {
                    var elements = call.snapshots().newElements();
                    return body.doOnNext(element -> elements.add(cache.snapshotValue(element)));
                });
    }

    static Object toCaller(Object result, MethodCall call) {
        var adapter = ADAPTERS.getAdapter(result.getClass());
        if (adapter == null) {
            return result;
        }
        var joined = DatabaseWork.HAS_TRANSACTIONS ? ReactiveTransactions.join(call) : Mono.empty();
        var written = Mono.defer(() -> Mono.fromFuture(call.asynchronous().takeWrites(), true))
                .then(Mono.empty());
        var cached = bounded(Flux.from(adapter.toPublisher(result)), call, null).doOnEach(signal -> call.afterPuts());
        return converted(
                joined.thenMany(afterRead(cached, call, declared(call, adapter)))
                        .onErrorResume(failure -> written.then(Mono.error(AsynchronousResult.original(failure))))
                        .concatWith(written),
                call.getMethod().getReturnType().isInstance(result) ? adapter : declared(call, adapter));
    }

    /** After a read that has missed, Spring's publisher works only once. A retry subscribes to that of the method instead. */
    private static Flux<Object> afterRead(Flux<Object> cached, MethodCall call, ReactiveAdapter adapter) {
        var result = call.asynchronous();
        var read = result.read();
        if (read == null) {
            return cached;
        }
        var first = result.subscribesWithContext()
                ? cached.subscribeOn(
                        Schedulers.fromExecutor(result.withContext(Schedulers.boundedElastic()::schedule)), false)
                : cached;
        var subscribed = new AtomicBoolean();
        return Flux.defer(() -> !subscribed.getAndSet(true)
                ? first
                : Mono.fromFuture(read.handle((found, failure) -> found == null && CachedMethod.onlyLoads(call)))
                        .flatMapMany(missed -> missed ? body(result, adapter) : cached));
    }

    private static Flux<Object> body(AsynchronousResult result, ReactiveAdapter adapter) {
        try {
            return Flux.from(adapter.toPublisher(result.body()));
        } catch (Throwable e) {
            return Flux.error(e);
        }
    }

    /** A suspending function declares no reactive type. */
    private static ReactiveAdapter declared(MethodCall call, ReactiveAdapter actual) {
        return Objects.requireNonNullElse(ADAPTERS.getAdapter(call.getMethod().getReturnType()), actual);
    }

    private static Object converted(Flux<Object> source, ReactiveAdapter adapter) {
        return adapter.fromPublisher(adapter.isMultiValue() ? source : source.singleOrEmpty());
    }

    private static Flux<Object> bounded(Flux<Object> source, @Nullable MethodCall above, @Nullable MethodCall below) {
        return new Flux<>() {
            @Override
            public void subscribe(CoreSubscriber<? super Object> subscriber) {
                MethodCall.within(above, () -> source.subscribe(new Boundary(subscriber, above, below)));
            }
        };
    }

    /** Changes the current call for each signal that passes: {@code above} towards the source, {@code below} away from it. */
    private record Boundary(
            CoreSubscriber<? super Object> next,
            @Nullable MethodCall above,
            @Nullable MethodCall below) implements CoreSubscriber<Object> {
        @Override
        public Context currentContext() {
            return next.currentContext();
        }

        @Override
        public void onSubscribe(Subscription source) {
            MethodCall.within(below, () -> next.onSubscribe(new Demand(source, above)));
        }

        @Override
        public void onNext(Object value) {
            MethodCall.within(below, () -> next.onNext(value));
        }

        @Override
        public void onError(Throwable failure) {
            MethodCall.within(below, () -> next.onError(failure));
        }

        @Override
        public void onComplete() {
            MethodCall.within(below, next::onComplete);
            if (below != null) {
                // Spring evicts at the end of a Flux even if the caller has cancelled.
                below.asynchronous().settleChanges();
            }
        }
    }

    private record Demand(Subscription source, @Nullable MethodCall call) implements Subscription {
        @Override
        public void request(long count) {
            MethodCall.within(call, () -> source.request(count));
        }

        @Override
        public void cancel() {
            MethodCall.within(call, source::cancel);
        }
    }
}
