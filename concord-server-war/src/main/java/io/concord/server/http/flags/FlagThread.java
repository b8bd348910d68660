package io.concord.server.http.flags;

import io.concord.server.service.NamedThreads;
import io.concord.server.service.UnavailableException;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The one thread that reads and evaluates flags. So flags take one core and the memory of one budget at most. */
@ApplicationScoped
public class FlagThread {
    private static final int WAITING_MAX = 32;

    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0, 1, 30, TimeUnit.SECONDS, new ArrayBlockingQueue<>(WAITING_MAX), new NamedThreads("concord-flags"));

    /** Fails as {@code too-many-requests} if the queue is full. */
    public <T> CompletionStage<T> run(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, thread);
        } catch (RejectedExecutionException e) {
            throw UnavailableException.overloaded(
                    WAITING_MAX + " requests for flags already wait on this node; retry later");
        }
    }

    @PreDestroy
    public void stop() {
        thread.shutdownNow();
    }
}
