package io.concord.cache.adapter;

import io.concord.cache.adapter.EngineCache.AfterMiss;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Runs the steps of one asynchronous read on the calling thread, up to its miss. So the thread waits for the cluster, but for no load. */
public final class ReadSteps {
    private volatile CompletableFuture<Runnable> next = new CompletableFuture<>();
    private volatile boolean hasMissed;

    /** Lets the calling thread go. The loader calls this when it starts. */
    public void noteMiss() {
        hasMissed = true;
    }

    /**
     * Runs a read.
     *
     * @param read starts the read with an executor for its steps
     * @param later gets the steps that the calling thread does not wait for
     */
    public <T> CompletionStage<T> run(Function<Executor, CompletionStage<T>> read, Executor later) {
        var result = read.apply(step -> {
                    if (!next.complete(step)) {
                        later.execute(noted(step));
                    }
                })
                .toCompletableFuture();
        result.whenComplete((value, failure) -> next.complete(() -> {}));
        do {
            var step = next.join();
            next = new CompletableFuture<>();
            noted(step).run();
        } while (!hasMissed && !result.isDone());
        if (!next.complete(() -> {})) {
            next.join().run();
        }
        return result;
    }

    private Runnable noted(Runnable step) {
        if (step instanceof AfterMiss) {
            noteMiss();
        }
        return step;
    }
}
