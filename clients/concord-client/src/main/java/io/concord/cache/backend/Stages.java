package io.concord.cache.backend;

import io.concord.spi.Failures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** Helpers for operations that fail at once or later. */
public final class Stages {
    public static final CompletableFuture<Boolean> DONE = CompletableFuture.completedFuture(true);

    private Stages() {}

    /** Starts an operation on this thread. If it throws, the stage fails. */
    public static <T> CompletableFuture<T> of(Supplier<? extends CompletionStage<T>> operation) {
        try {
            return operation.get().toCompletableFuture();
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(new CompletionException(Failures.cause(e)));
        }
    }

    /** Starts an operation for each element. Completes when all have ended, and fails if one has failed. */
    public static <T> CompletableFuture<?> all(Collection<T> elements, Function<T, CompletionStage<?>> operation) {
        var open = new ArrayList<CompletableFuture<?>>();
        for (var element : elements) {
            CompletableFuture<?> one;
            try {
                one = operation.apply(element).toCompletableFuture();
            } catch (RuntimeException e) {
                one = CompletableFuture.failedFuture(e);
            }
            if (!one.isDone() || one.isCompletedExceptionally()) {
                open.add(one);
            }
        }
        return open.isEmpty() ? DONE : CompletableFuture.allOf(open.toArray(CompletableFuture<?>[]::new));
    }
}
