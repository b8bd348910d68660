package io.concord.jcache.operation;

import io.concord.core.model.Namespace;
import io.concord.core.operation.DataOperation;
import io.concord.core.protocol.ErrorCode;
import io.concord.jcache.api.RefusedException;
import io.concord.transport.StoreConnection;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates the namespace of a cache, or joins the existing one, without blocking. Operations are sent after that, in the order in
 * which they were submitted. If it fails, the next operation tries again. A namespace that another JVM destroys later is not
 * created again.
 */
public final class NamespaceOpening {
    private final StoreConnection connection;
    private final Namespace namespace;
    private Attempt attempt = new Attempt(true);
    private volatile boolean open;

    /** One request for the namespace, and the operations that wait for it. The lock of the opening guards its fields. */
    private static final class Attempt {
        private final CompletableFuture<Void> done = new CompletableFuture<>();
        private final Queue<Consumer<@Nullable Throwable>> waiting = new ArrayDeque<>();
        private boolean over;

        Attempt(boolean over) {
            this.over = over;
        }
    }

    public NamespaceOpening(StoreConnection connection, Namespace namespace) {
        this.connection = connection;
        this.namespace = namespace;
    }

    /** Sends the request for the namespace, unless one is under way or has succeeded. Completes once the namespace exists. */
    public synchronized CompletionStage<Void> begin() {
        if (attempt.over && !open) {
            var next = new Attempt(false);
            attempt = next;
            connection
                    .write(new DataOperation.CreateNamespace(namespace, Optional.empty(), false))
                    .whenComplete((reply, failure) -> end(next, failure));
        }
        return attempt.done;
    }

    /** Runs the waiting operations first. Only then may new operations be sent directly. */
    private void end(Attempt ended, @Nullable Throwable failure) {
        for (var next = next(ended, failure); next != null; next = next(ended, failure)) {
            next.accept(failure);
        }
        settle(ended.done, failure);
    }

    private synchronized @Nullable Consumer<@Nullable Throwable> next(Attempt ended, @Nullable Throwable failure) {
        var next = ended.waiting.poll();
        // An operation that learns of the failure may try again at once.
        if (next == null || failure != null) {
            ended.over = true;
        }
        if (next == null && failure == null) {
            open = true;
        }
        return next;
    }

    /** Sends a request once the namespace exists. If the namespace was destroyed since, the failure says so. */
    <R> CompletionStage<R> whenOpen(Supplier<CompletionStage<R>> request) {
        var answer = open ? request.get() : inTurn(request);
        return answer.exceptionally(thrown -> {
            throw explained(thrown);
        });
    }

    private <R> CompletionStage<R> inTurn(Supplier<CompletionStage<R>> request) {
        var turn = new CompletableFuture<Void>();
        // Each operation has a stage of its own: the actions that depend on one stage do not run in their order.
        var answer = turn.thenCompose(ready -> request.get());
        synchronized (this) {
            var begun = begin();
            if (!attempt.over) {
                attempt.waiting.add(failure -> settle(turn, failure));
                return answer;
            }
            if (!open) {
                begun.whenComplete((ready, failure) -> settle(turn, failure));
                return answer;
            }
        }
        turn.complete(null);
        return answer;
    }

    private static void settle(CompletableFuture<Void> stage, @Nullable Throwable failure) {
        if (failure == null) {
            stage.complete(null);
        } else {
            stage.completeExceptionally(failure);
        }
    }

    private RuntimeException explained(Throwable thrown) {
        var failure = thrown instanceof CompletionException && thrown.getCause() != null ? thrown.getCause() : thrown;
        if (failure instanceof RefusedException refused
                && refused.code().equals(ErrorCode.NAMESPACE_NOT_FOUND.code())) {
            return new RefusedException(
                    refused.code(),
                    "cache '" + namespace + "' was destroyed, by this or another JVM; close it and create it again");
        }
        return failure instanceof RuntimeException known ? known : new CompletionException(failure);
    }
}
