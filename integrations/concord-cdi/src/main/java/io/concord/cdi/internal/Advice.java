package io.concord.cdi.internal;

import io.concord.jcache.api.ChangeGroup;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.cache.annotation.CachePut;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheRemoveAll;
import javax.cache.annotation.CacheResult;
import org.jspecify.annotations.Nullable;

/** Carries out one annotation as JSR-107 defines it in the chapter "Caching Annotations". */
record Advice(
        Function<Invocation, Object> keys,
        Function<Invocation, MethodCache> values,
        @Nullable Function<Invocation, MethodCache> exceptions) {
    interface Body {
        @Nullable Object run() throws Exception;
    }

    @Nullable Object around(Invocation call, ChangeGroup changes, Body body) throws Exception {
        if (call.getCacheAnnotation() instanceof CacheResult result) {
            return load(call, () -> MethodCache.loading(body), result.skipGet());
        }
        if (call.operation().attributes.after()) {
            var change = new AtomicReference<Runnable>(() -> change(call));
            Body returning = () -> {
                var result = body.run();
                if (call.operation().returnsStage() && !(call.getCacheAnnotation() instanceof CacheRemoveAll)) {
                    // The caller can change its arguments before the stage completes.
                    var value = call.getCacheAnnotation() instanceof CachePut ? call.getValueParameter() : null;
                    change.set(values.apply(call).later(keys.apply(call), value == null ? null : value.getValue()));
                }
                return result;
            };
            Runnable after = () -> together(changes, Objects.requireNonNull(change.get()));
            return run(call.operation(), returning, result -> after.run(), thrown -> after.run());
        }
        together(changes, () -> change(call));
        return body.run();
    }

    /** Makes a change act together with those of the method's other annotations. */
    private static void together(ChangeGroup changes, Runnable change) {
        try {
            changes.collect(() -> {
                change.run();
                return true;
            });
        } finally {
            settle(changes);
        }
    }

    private static void settle(ChangeGroup changes) {
        try {
            changes.settle((policy, rounds) -> rounds).toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private void change(Invocation call) {
        var cache = values.apply(call);
        if (call.getCacheAnnotation() instanceof CachePut) {
            cache.put(
                    keys.apply(call),
                    Objects.requireNonNull(call.getValueParameter()).getValue());
        } else if (call.getCacheAnnotation() instanceof CacheRemove) {
            cache.evict(keys.apply(call));
        } else {
            cache.clear();
        }
    }

    /** Reads even with {@code skipGet}, because the load needs a recent stamp. */
    private @Nullable Object load(Invocation call, Body body, boolean skipGet) throws Exception {
        var operation = call.operation();
        var key = keys.apply(call);
        var result = values.apply(call).lookUp(key, operation.resultType(), skipGet);
        if (!skipGet && result.value != null) {
            return operation.returnsStage() ? CompletableFuture.completedFuture(result.value) : result.value;
        }
        var failure = exceptions == null ? null : exceptions.apply(call).lookUp(key, Exception.class, skipGet);
        if (!skipGet && failure != null && failure.value instanceof Exception cached) {
            if (operation.returnsStage()) {
                return CompletableFuture.failedFuture(cached);
            }
            throw cached;
        }
        return run(operation, body, skipGet ? result::replace : result::fill, thrown -> {
            if (failure != null && thrown instanceof Exception) {
                failure.fill(thrown);
            }
        });
    }

    /** Runs the method, and one of the two actions when it or its stage has ended. */
    private static @Nullable Object run(
            Operation operation, Body body, Consumer<@Nullable Object> returned, Consumer<Throwable> failed)
            throws Exception {
        Object result;
        try {
            result = body.run();
        } catch (Exception | Error thrown) {
            afterFailure(operation, thrown, failed);
            throw thrown;
        }
        if (operation.returnsStage() && result instanceof CompletionStage<?> stage) {
            return stage.whenComplete((value, thrown) -> {
                if (thrown == null) {
                    returned.accept(value);
                } else {
                    afterFailure(
                            operation,
                            thrown instanceof CompletionException && thrown.getCause() != null
                                    ? thrown.getCause()
                                    : thrown,
                            failed);
                }
            });
        }
        returned.accept(result);
        return result;
    }

    private static void afterFailure(Operation operation, Throwable thrown, Consumer<Throwable> action) {
        try {
            if (operation.attributes.appliesTo(thrown)) {
                action.accept(thrown);
            }
        } catch (RuntimeException e) {
            thrown.addSuppressed(e);
        }
    }
}
