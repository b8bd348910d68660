package io.concord.spi;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** Unwraps the failures of futures, for the client and its adapters. */
public final class Failures {
    private Failures() {}

    /** Returns the exception that a future has failed with. */
    public static Throwable cause(Throwable failure) {
        boolean wraps = failure instanceof CompletionException || failure instanceof ExecutionException;
        return wraps && failure.getCause() != null ? cause(failure.getCause()) : failure;
    }

    /** Waits in spite of an interrupt, which must not make a change look failed. Throws the exception that the stage has failed with. */
    public static <T extends @Nullable Object> T join(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw unchecked(cause(e));
        }
    }

    /** Throws an error, and wraps a checked exception. */
    public static RuntimeException unchecked(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return failure instanceof RuntimeException known ? known : new CompletionException(failure);
    }
}
