package io.concord.jcache.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/** The work that caches do when a transaction of the application ends. A timeout may end it on another thread. */
public final class CacheTransaction {
    /** Keeps a large transaction from filling the queue of the connection. */
    private static final int WINDOW = 256;

    /** How a transaction has ended. */
    public enum Outcome {
        COMMITTED,
        ROLLED_BACK,
        /** Any part may have been committed, for example after a rollback to a savepoint. */
        UNKNOWN
    }

    private final Map<Object, Function<Outcome, CompletionStage<?>>> endings = new LinkedHashMap<>();

    /** Adds work for the end. It replaces earlier work with an equal subject. */
    public synchronized void atEnd(Object subject, Function<Outcome, CompletionStage<?>> work) {
        endings.remove(subject);
        endings.put(subject, work);
    }

    /** Lets another transaction repeat the present work at its own end. */
    public synchronized void copyTo(CacheTransaction other) {
        endings.forEach(other::atEnd);
    }

    private synchronized List<Function<Outcome, CompletionStage<?>>> take() {
        var taken = List.copyOf(endings.values());
        endings.clear();
        return taken;
    }

    /** Returns the number of subjects. */
    public synchronized int size() {
        return endings.size();
    }

    /**
     * Starts all work in order on this thread, even if some of it fails. Its changes form a {@link ChangeGroup}.
     * Later calls do nothing.
     *
     * @param waiter waits for a part of the work before the next part starts; must not throw
     * @return completes when all work has ended
     */
    public CompletionStage<?> end(Outcome outcome, Consumer<CompletableFuture<?>> waiter) {
        var group = new ChangeGroup();
        var work = group.collect(() -> start(outcome, waiter));
        return CompletableFuture.allOf(
                work.toCompletableFuture(),
                group.settle(ResultPolicy::atTransactionEnd).toCompletableFuture());
    }

    /** Like {@link #end}, for one of several parts of a transaction. The caller collects the changes of all parts in one group. */
    public CompletionStage<?> start(Outcome outcome, Consumer<CompletableFuture<?>> waiter) {
        var all = take();
        CompletableFuture<?> ended = CompletableFuture.completedFuture(outcome);
        for (int i = 0; i < all.size(); i++) {
            var work = all.get(i);
            ended = CompletableFuture.allOf(
                    ended, CompletableFuture.completedFuture(outcome).thenCompose(work::apply));
            if ((i + 1) % WINDOW == 0) {
                waiter.accept(ended.handle((done, failure) -> outcome));
            }
        }
        return ended;
    }
}
