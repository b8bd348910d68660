package io.concord.spring.comparison.overlap;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Callers on threads of their own. Their loads wait until {@link #finish}, so all loads that can run at once do so. */
final class Crowd {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final CompletableFuture<Boolean> gate = new CompletableFuture<>();
    private final List<CompletableFuture<String>> results = new ArrayList<>();
    private final AtomicInteger loads = new AtomicInteger();
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger mostAtOnce = new AtomicInteger();

    /** Starts a caller, and returns when it waits or has its result. */
    void add(Supplier<String> call) {
        var result = new CompletableFuture<String>();
        var thread = new Thread(() -> result.completeAsync(call, Runnable::run), "caller");
        results.add(result);
        thread.start();
        awaitThat("a caller waits or ends", () -> result.isDone() || isWaiting(thread));
    }

    /** Returns when the first caller is within its load, or has its result. */
    void awaitLoad() {
        awaitThat("a caller loads or ends", () -> loads() > 0 || results.get(0).isDone());
    }

    /** Each load calls this after it has read its row. */
    void holdLoad() {
        loads.incrementAndGet();
        mostAtOnce.accumulateAndGet(running.incrementAndGet(), Math::max);
        join(gate);
        running.decrementAndGet();
    }

    void release() {
        gate.complete(true);
    }

    /** Lets the loads end, and returns the result of each caller. */
    List<String> finish() {
        release();
        return results.stream().map(Crowd::join).toList();
    }

    int loads() {
        return loads.get();
    }

    int mostAtOnce() {
        return mostAtOnce.get();
    }

    static boolean isWaiting(Thread thread) {
        var state = thread.getState();
        return state == Thread.State.WAITING || state == Thread.State.TIMED_WAITING;
    }

    static <T> T join(CompletableFuture<T> future) {
        return future.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
    }

    static void awaitThat(String what, Callable<Boolean> condition) {
        await(what)
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(1))
                .atMost(PATIENCE)
                .until(condition);
    }
}
