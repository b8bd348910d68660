package io.concord.spring;

import io.concord.jcache.api.IndeterminateException;
import io.concord.spi.Failures;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;

/** Helpers for the client's stages. Stages that depend on others wrap their failures. */
final class Stages {
    private Stages() {}

    /**
     * Waits for the result. The deadline of the client's operation limits the wait.
     *
     * @throws IndeterminateException if the thread is interrupted; its interrupt flag stays set
     */
    static <T> T await(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get();
        } catch (ExecutionException e) {
            throw unchecked(Failures.cause(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IndeterminateException(
                    "the thread was interrupted while it waited for a cache; the operation may or may not have taken effect",
                    e);
        }
    }

    /** Waits in spite of an interrupt, which must not make a committed change look failed. */
    static <T> T join(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw unchecked(Failures.cause(e));
        }
    }

    static RuntimeException unchecked(Throwable failure) {
        if (failure instanceof Error error) {
            throw error;
        }
        return failure instanceof RuntimeException known ? known : new CompletionException(failure);
    }
}
