package io.concord.cache;

import io.concord.cache.backend.Scope;
import io.concord.cache.backend.Stages;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Writes of one cache that are under way. Thread-safe. */
final class PendingWrites {
    private final Map<Scope, CompletableFuture<?>> underWay = new ConcurrentHashMap<>();

    private final AtomicInteger count;

    /** @param count includes each write until it ends */
    PendingWrites(AtomicInteger count) {
        this.count = count;
    }

    boolean concern(Scope entry) {
        return underWay.containsKey(entry) || underWay.containsKey(Scope.ALL);
    }

    /** Tracks a write until it ends. The returned stage completes after that, so its caller finds the write settled. */
    <T> CompletionStage<T> track(Scope scope, CompletionStage<T> write) {
        if (write.toCompletableFuture().isDone()) {
            return write;
        }
        count.incrementAndGet();
        var ended = new CompletableFuture<Boolean>();
        var all = underWay.merge(scope, ended, CompletableFuture::allOf);
        all.thenRun(() -> underWay.remove(scope, all));
        return write.whenComplete((done, failure) -> {
            count.decrementAndGet();
            ended.complete(true);
        });
    }

    /** Completes when the writes that have begun so far and concern the scope have ended, with or without success. */
    CompletionStage<?> ended(Scope scope) {
        if (underWay.isEmpty()) {
            return Stages.DONE;
        }
        return scope instanceof Scope.One
                ? CompletableFuture.allOf(
                        underWay.getOrDefault(scope, Stages.DONE), underWay.getOrDefault(Scope.ALL, Stages.DONE))
                : CompletableFuture.allOf(underWay.values().toArray(CompletableFuture<?>[]::new));
    }
}
