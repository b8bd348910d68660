package io.concord.spring.internal.transaction;

import io.concord.spi.Failures;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

/** Helpers for the {@code CompletionStage}s that the client returns. Stages that depend on others wrap their failures. */
public final class Stages {
    private Stages() {}

    /** Waits in spite of an interrupt, which must not make a change look failed. The client's timeout limits the wait. */
    public static <T> T join(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw unchecked(Failures.cause(e));
        }
    }

    public static RuntimeException unchecked(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return failure instanceof RuntimeException known ? known : new CompletionException(failure);
    }
}
