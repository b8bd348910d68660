package io.concord.contract;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/** Sixteen threads that repeat a call until they are closed. They start one after the other, so their loads overlap. */
final class Traffic implements AutoCloseable {
    static final Duration LOAD_TIME = Duration.ofMillis(16);

    private static final int THREADS = 16;
    private static final int CALLS_WITHOUT_LOAD = 1_000;

    private final Threads threads;
    private final AtomicInteger calls = new AtomicInteger();
    private final CompletableFuture<?> ended;
    private volatile boolean isClosed;

    /** @param call gets the number of its thread */
    Traffic(IntConsumer call) {
        this(Executors.defaultThreadFactory(), call);
    }

    Traffic(ThreadFactory factory, IntConsumer call) {
        threads = new Threads(THREADS, factory);
        ended = threads.startAll(thread -> {
            Threads.work(LOAD_TIME.multipliedBy(thread).dividedBy(THREADS));
            while (!isClosed) {
                call.accept(thread);
                calls.incrementAndGet();
                Threads.work(Duration.ofMillis(1));
            }
        });
    }

    /** Waits for a thousand calls in a row that load nothing. */
    void awaitEndOfLoads(Table table) {
        awaitEndOfLoadsOr(table, () -> false);
    }

    void awaitEndOfLoadsOr(Table table, BooleanSupplier otherEnd) {
        var loads = new AtomicInteger(-1);
        var callsAtLoad = new AtomicInteger();
        await("the end of the loads")
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(15))
                .failFast(ended::isDone)
                .until(() -> {
                    if (loads.getAndSet(table.loads()) != table.loads()) {
                        callsAtLoad.set(calls.get());
                    }
                    return calls.get() - callsAtLoad.get() >= CALLS_WITHOUT_LOAD || otherEnd.getAsBoolean();
                });
    }

    @Override
    public void close() {
        isClosed = true;
        try (threads) {
            ended.join();
        }
    }
}
