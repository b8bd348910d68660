package io.concord.client;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The future of a lock or a lease, which notices when its caller gives up. A caller can complete or cancel this future, or all
 * stages that it has made from it: after {@code acquireAsync(…).thenApply(…).orTimeout(…)}, no code would receive the lock.
 */
final class Awaited<T> extends CompletableFuture<T> {
    private final @Nullable Awaited<?> source;
    private final List<Awaited<?>> stages = new CopyOnWriteArrayList<>();
    private volatile boolean isGivenUp;

    Awaited() {
        this(null);
    }

    private Awaited(@Nullable Awaited<?> source) {
        this.source = source;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        if (isDone()) {
            return new CompletableFuture<>();
        }
        var stage = new Awaited<U>(this);
        stages.add(stage);
        return stage;
    }

    /** Returns a copy whose completion has no effect on this future, as the superclass promises. */
    @Override
    public CompletableFuture<T> copy() {
        var copy = new CompletableFuture<T>();
        whenComplete((value, failure) -> {
            if (failure == null) {
                copy.complete(value);
            } else {
                copy.completeExceptionally(new CompletionException(Waiting.causeOf(failure)));
            }
        });
        return copy;
    }

    /** Runs a task of the client when this future is complete. It does not count as a stage of the caller. */
    void afterwards(Runnable task) {
        if (whenComplete((value, failure) -> task.run()) instanceof Awaited<?> own) {
            own.isGivenUp = true;
        }
    }

    @Override
    public boolean complete(T value) {
        return giveUpIf(super.complete(value));
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        return giveUpIf(super.completeExceptionally(failure));
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
        return giveUpIf(super.cancel(mayInterrupt));
    }

    private boolean giveUpIf(boolean hasCompleted) {
        if (hasCompleted) {
            giveUp();
        }
        return hasCompleted;
    }

    /** Tells the source, which is cancelled if it is the first future and no other stage waits for it. */
    private void giveUp() {
        if (source == null || source.isDone()) {
            return;
        }
        isGivenUp = true;
        if (source.stages.stream().allMatch(stage -> stage.isGivenUp)) {
            source.whenStagesAreGivenUp();
        }
    }

    private void whenStagesAreGivenUp() {
        if (source == null) {
            cancel(false);
        } else {
            giveUp();
        }
    }
}
