package io.concord.server.service;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Work whose result all callers share while it runs, and for a while afterwards. Failures are not kept. Thread-safe. */
final class SharedResult<T> {
    private record Done<T>(T result, long nanoTime) {}

    private final Supplier<CompletionStage<T>> work;
    private final Duration kept;
    private final LongSupplier nanoTime;
    private volatile @Nullable Done<T> latest;
    private @Nullable CompletableFuture<T> running;

    /** @param work begins the work, and must not wait */
    SharedResult(Supplier<CompletionStage<T>> work, Duration kept, LongSupplier nanoTime) {
        this.work = work;
        this.kept = kept;
        this.nanoTime = nanoTime;
    }

    /** Returns a recent result, or that of the work in progress. Begins the work if there is neither. */
    synchronized CompletableFuture<T> get() {
        if (running == null || (running.isDone() && latest(kept).isEmpty())) {
            running = work.get().thenApply(this::keep).toCompletableFuture();
        }
        return running.copy();
    }

    /** Returns the latest result if it is younger than {@code age}. */
    Optional<T> latest(Duration age) {
        return Optional.ofNullable(latest)
                .filter(done -> nanoTime.getAsLong() - done.nanoTime() < age.toNanos())
                .map(Done::result);
    }

    private T keep(T result) {
        latest = new Done<>(result, nanoTime.getAsLong());
        return result;
    }
}
