package io.concord.cache.cluster;

import io.concord.spi.Futures;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the same operation for many elements. Enough of them run at a time to fill the batches of the connection, but not so many
 * that one caller fills its queue. The first failure becomes the failure of the whole, after all started operations have ended.
 */
public final class Pipeline<T, R> {
    private static final int WINDOW = 256;

    private final Queue<T> waiting;
    private final Function<T, CompletionStage<R>> operation;
    private final List<R> results = new ArrayList<>();
    private final CompletableFuture<List<R>> all = new CompletableFuture<>();
    private int underWay;
    private boolean filling;
    private @Nullable Throwable failure;

    private Pipeline(Collection<T> elements, Function<T, CompletionStage<R>> operation) {
        this.waiting = new ArrayDeque<>(elements);
        this.operation = operation;
    }

    /** Runs the operation for each element. Completes with the results, in any order. */
    public static <T, R> CompletionStage<List<R>> each(
            Collection<T> elements, Function<T, CompletionStage<R>> operation) {
        var pipeline = new Pipeline<>(elements, operation);
        pipeline.fill();
        return pipeline.all;
    }

    /**
     * Starts operations in only one thread at a time. Its loop also handles completions in the meantime, so that the stack does
     * not grow.
     */
    private void fill() {
        synchronized (this) {
            if (filling) {
                return;
            }
            filling = true;
        }
        for (var next = next(); next != null; next = next()) {
            begin(next);
        }
        finishIfOver();
    }

    private void begin(T element) {
        try {
            operation.apply(element).whenComplete(this::ended);
        } catch (RuntimeException | Error e) {
            ended(null, e);
        }
    }

    private synchronized @Nullable T next() {
        if (underWay < WINDOW && failure == null && !waiting.isEmpty()) {
            underWay++;
            return waiting.remove();
        }
        filling = false;
        return null;
    }

    private void finishIfOver() {
        Throwable cause;
        synchronized (this) {
            if (underWay > 0 || (failure == null && !waiting.isEmpty())) {
                return;
            }
            cause = failure;
        }
        Futures.complete(all, results, cause);
    }

    private void ended(@Nullable R result, @Nullable Throwable thrown) {
        synchronized (this) {
            underWay--;
            if (thrown != null && failure == null) {
                failure = thrown;
            } else if (result != null) {
                results.add(result);
            }
        }
        fill();
    }
}
