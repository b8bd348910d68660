package io.concord.contract;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Calls on threads of their own, which begin one after the other. */
final class Callers implements AutoCloseable {
    private final List<Thread> threads = new ArrayList<>();

    /** Returns when the call waits for anything, or has ended. */
    CompletableFuture<@Nullable Object> start(Supplier<@Nullable Object> call) {
        var result = CompletableFuture.<@Nullable Object>supplyAsync(call, step -> {
            threads.add(new Thread(step));
            threads.get(threads.size() - 1).start();
        });
        var thread = threads.get(threads.size() - 1);
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> result.isDone() || LockSupport.getBlocker(thread) != null);
        return result.orTimeout(20, TimeUnit.SECONDS);
    }

    List<CompletableFuture<@Nullable Object>> start(int count, Supplier<@Nullable Object> call) {
        var results = new ArrayList<CompletableFuture<@Nullable Object>>();
        while (results.size() < count) {
            results.add(start(call));
        }
        return results;
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
