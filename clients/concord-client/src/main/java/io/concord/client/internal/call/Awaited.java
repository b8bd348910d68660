package io.concord.client.internal.call;

import static io.concord.spi.Failures.cause;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The future of a lock or a lease, which notices when its caller gives up. A caller can complete or cancel this future, or all
 * stages that it has made from it: after {@code acquireAsync(…).thenApply(…).orTimeout(…)}, no code would receive the lock.
 */
public final class Awaited<T> extends CompletableFuture<T> {
    /** The future that the client completes; null if that is this one. */
    private final @Nullable Awaited<?> first;

    private final List<Awaited<?>> stages = new CopyOnWriteArrayList<>();

    public Awaited() {
        this(null);
    }

    private Awaited(@Nullable Awaited<?> first) {
        this.first = first;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
        var source = first == null ? this : first;
        if (source.isDone()) {
            return new CompletableFuture<>();
        }
        var stage = new Awaited<U>(source);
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
                copy.completeExceptionally(new CompletionException(cause(failure)));
            }
        });
        return copy;
    }

    /** Runs a task of the client when this future is complete. It does not count as a stage of the caller. */
    public void afterwards(Runnable task) {
        var own = whenComplete((value, failure) -> task.run());
        stages.removeIf(stage -> stage == own);
    }

    /** Returns false, and cancels the first future, if no stage would receive its value. */
    @Override
    public boolean complete(T value) {
        if (first == null) {
            cancelIfGivenUp();
        }
        return tellFirst(super.complete(value));
    }

    @Override
    public boolean completeExceptionally(Throwable failure) {
        return tellFirst(super.completeExceptionally(failure));
    }

    @Override
    public boolean cancel(boolean mayInterrupt) {
        return tellFirst(super.cancel(mayInterrupt));
    }

    private boolean tellFirst(boolean result) {
        if (first != null) {
            first.cancelIfGivenUp();
        }
        return result;
    }

    private void cancelIfGivenUp() {
        if (!isDone() && isGivenUp()) {
            cancel(false);
        }
    }

    /** While the first future is open, a stage can only be done because the caller has completed it in another way. */
    private boolean isGivenUp() {
        return isDone() || (!stages.isEmpty() && stages.stream().allMatch(Awaited::isGivenUp));
    }
}
