package io.concord.it.versions;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/** Threads that each repeat a step, with random pauses that spread the load. */
public final class Loops implements AutoCloseable {
    private final List<CompletableFuture<Void>> loops = new ArrayList<>();
    private volatile boolean isClosed;

    public void repeat(Duration pauseMax, Runnable step) {
        loops.add(CompletableFuture.runAsync(
                () -> {
                    while (!isClosed) {
                        step.run();
                        pause(pauseMax);
                    }
                },
                task -> new Thread(task, "loop").start()));
    }

    public static void pause(Duration max) {
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(max.toNanos()));
    }

    /** Waits until standard input ends or a step fails. */
    public void awaitEndOfInput() {
        var input =
                CompletableFuture.supplyAsync(() -> new Scanner(System.in, StandardCharsets.UTF_8).hasNext(), task -> {
                    var thread = new Thread(task, "input");
                    thread.setDaemon(true);
                    thread.start();
                });
        CompletableFuture.anyOf(input, CompletableFuture.anyOf(loops.toArray(CompletableFuture<?>[]::new)))
                .join();
    }

    /** Waits for the current steps. Throws if a step has failed. */
    @Override
    public void close() {
        isClosed = true;
        CompletableFuture.allOf(loops.toArray(CompletableFuture<?>[]::new)).join();
    }
}
