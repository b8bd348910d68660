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

    /** The state that the annotations of one call share. */
    static final class Shared {
        private final ChangeGroup changes = new ChangeGroup();

        /** Once the method has succeeded, an exception comes from a cache, and must not stop the other changes. */
        private volatile boolean succeeded;
    }

    @Nullable Object around(Invocation call, Shared shared, Body body) throws Exception {
        if (call.getCacheAnnotation() instanceof CacheResult result) {
            return load(call, shared, () -> MethodCache.loading(body), result.skipGet());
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
            Runnable after = () -> together(shared.changes, Objects.requireNonNull(change.get()));
            return run(call.operation(), shared, returning, result -> after.run(), thrown -> after.run());
        }
        together(shared.changes, () -> change(call));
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
            changes.settle((policy, rounds) -> policy instanceof MethodCache cache ? cache.awaited(rounds) : rounds)
                    .toCompletableFuture()
                    .join();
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
    private @Nullable Object load(Invocation call, Shared shared, Body body, boolean skipGet) throws Exception {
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
        return run(operation, shared, body, skipGet ? result::replace : result::fill, thrown -> {
            if (failure != null && !shared.succeeded && thrown instanceof Exception) {
                failure.fill(thrown);
            }
        });
    }

    /** Runs the method, and one of the two actions when it or its stage has ended. */
    private static @Nullable Object run(
            Operation operation,
            Shared shared,
            Body body,
            Consumer<@Nullable Object> returned,
            Consumer<Throwable> failed)
            throws Exception {
        Object result;
        try {
            result = body.run();
        } catch (Exception | Error thrown) {
            afterFailure(operation, shared, thrown, failed);
            throw thrown;
        }
        if (operation.returnsStage() && result instanceof CompletionStage<?> stage) {
            return stage.whenComplete((value, thrown) -> {
                if (thrown == null) {
                    shared.succeeded = true;
                    returned.accept(value);
                } else {
                    afterFailure(
                            operation,
                            shared,
                            thrown instanceof CompletionException && thrown.getCause() != null
                                    ? thrown.getCause()
                                    : thrown,
                            failed);
                }
            });
        }
        shared.succeeded = true;
        returned.accept(result);
        return result;
    }

    private static void afterFailure(Operation operation, Shared shared, Throwable thrown, Consumer<Throwable> action) {
        try {
            if (shared.succeeded || operation.attributes.appliesTo(thrown)) {
                action.accept(thrown);
            }
        } catch (RuntimeException e) {
            if (e != thrown) {
                thrown.addSuppressed(e);
            }
        }
    }
}
