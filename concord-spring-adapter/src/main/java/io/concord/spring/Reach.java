package io.concord.spring;

import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link CacheSettings#onUnavailable} to the entries of one cache.
 *
 * <p>With {@link Fallback#MISS}, only the operations that are under way when an outage begins wait in vain. After that, reads
 * find nothing immediately, and writes continue in the background. Once a second, a read also sends a probe to the cluster,
 * without waiting for the answer.
 *
 * <p>A key that the client cannot store has no entry in any JVM. Whatever the settings, reads of it miss and writes do nothing.
 */
// Justification: the stages complete with null for an entry that does not exist.
@SuppressWarnings("NullAway")
record Reach(StoredEntries entries, Outage outage, UnsupportedKeys unsupported) {
    private static final System.Logger LOG = System.getLogger(Reach.class.getName());

    private boolean isForgiving() {
        return entries.settings().onUnavailable() == Fallback.MISS;
    }

    /** Returns whether operations should not wait for the cluster, because it is unavailable and the fallback is a miss. */
    boolean isOut() {
        return isForgiving() && outage.isPresent();
    }

    /** Returns the entry, or null if it does not exist. Waits for the cluster. */
    @Nullable Object get(Object key) {
        if (isOut()) {
            probe(key);
            return null;
        }
        try {
            var found = entries.get(key);
            outage.ended();
            return found;
        } catch (RuntimeException e) {
            if (isForgiven(e)) {
                return null;
            }
            throw e;
        }
    }

    CompletionStage<@Nullable Object> getAsync(Object key) {
        if (isOut()) {
            probe(key);
            return CompletableFuture.completedFuture(null);
        }
        return forgiving(entries.getAsync(key), null);
    }

    private void probe(Object key) {
        if (outage.isProbeDue()) {
            forgiving(entries.getAsync(key), null);
        }
    }

    /** Returns the stage, with {@code substitute} as its result if the failure counts as a miss. */
    <T> CompletionStage<T> forgiving(CompletionStage<T> stage, T substitute) {
        return stage.whenComplete((done, failure) -> {
                    if (failure == null) {
                        outage.ended();
                    }
                })
                .exceptionallyCompose(failure -> isForgiven(failure)
                        ? CompletableFuture.completedFuture(substitute)
                        : CompletableFuture.failedFuture(Stages.cause(failure)));
    }

    private boolean isForgiven(Throwable failure) {
        if (unsupported.recorded(failure)) {
            return true;
        }
        var forgiven = isForgiving() && Outage.isUnavailable(failure);
        if (forgiven && !(Stages.cause(failure).getCause() instanceof InterruptedException)) {
            outage.began(name(), failure);
        }
        return forgiven;
    }

    /** Starts a write, and waits for it if the settings say so. */
    void write(Supplier<CompletionStage<?>> write) {
        if (entries.settings().awaitWrites()) {
            certain(write::get, null);
        } else {
            inBackground(write.get());
        }
    }

    /**
     * Starts a write and waits for it, whatever {@link CacheSettings#awaitWrites} says. Does not wait during an outage if the
     * fallback is a miss.
     *
     * @param unknown the result if the cluster is unavailable and the fallback is a miss
     */
    <T> T certain(Supplier<? extends CompletionStage<? extends T>> write, T unknown) {
        var out = isOut();
        var begun = write.get().<T>thenApply(done -> done);
        if (out) {
            inBackground(begun);
            return unknown;
        }
        return Stages.await(forgiving(begun, unknown));
    }

    private void inBackground(CompletionStage<?> write) {
        write.whenComplete((done, failure) -> {
            if (failure == null) {
                outage.ended();
            } else if (Outage.isUnavailable(failure)) {
                outage.began(name(), failure);
            } else if (!unsupported.recorded(failure)) {
                LOG.log(Level.WARNING, "cache '" + name() + "': a write failed", Stages.cause(failure));
            }
        });
    }

    private String name() {
        return entries.cache().getName();
    }
}
