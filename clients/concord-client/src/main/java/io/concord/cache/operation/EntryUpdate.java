package io.concord.cache.operation;

import io.concord.core.model.Escaped;
import io.concord.core.model.Key;
import io.concord.jcache.api.UnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads an entry, lets a function decide, and makes the change if the entry has not changed meanwhile. Otherwise the function
 * decides again, from the current entry. One of several concurrent updates always succeeds. An update that has not succeeded by
 * the deadline fails as unavailable. All requests share one deadline. The time that the function takes extends it, because that
 * time belongs to the application.
 *
 * @param decide runs once for each attempt, and never after the caller was interrupted
 */
record EntryUpdate<V, R>(
        EntryStore.Access<?, V> access, Key key, Duration timeout, Function<EntryState<V>, Decision<R>> decide) {

    CompletionStage<OperationResult<R>> run() {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        return access.within(timeout).readFromCluster(key).thenCompose(state -> attempt(state, deadlineNanos));
    }

    /** Skips the read if this cache remembers the entry and the remembered state meets the condition. */
    CompletionStage<OperationResult<R>> runFromRecent(Predicate<EntryState<V>> condition) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        return CompletableFuture.completedFuture(key)
                .thenApplyAsync(name -> access.recent(name).filter(condition), access.where())
                .thenCompose(recent -> recent.isPresent() ? attempt(recent.get(), deadlineNanos) : run());
    }

    private CompletionStage<OperationResult<R>> attempt(EntryState<V> state, long deadlineNanos) {
        if (!access.where().isWaiting()) {
            return EntryStore.interrupted();
        }
        long since = System.nanoTime();
        var decision = decide.apply(state);
        long now = System.nanoTime();
        return decided(state, decision, deadlineNanos + now - since, now);
    }

    private CompletionStage<OperationResult<R>> decided(
            EntryState<V> state, Decision<R> decision, long deadlineNanos, long nowNanos) {
        var left = Duration.ofNanos(Math.max(0, deadlineNanos - nowNanos));
        var taken = taken(access.within(left), decision.step(), state);
        if (taken == null) {
            return CompletableFuture.completedFuture(OperationResult.unchanged(decision.result()));
        }
        return taken.thenCompose(written -> {
            if (written.changed()) {
                return CompletableFuture.completedFuture(new OperationResult<>(decision.result(), written.revision()));
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                return CompletableFuture.failedFuture(new UnavailableException(
                        "entry '" + Escaped.beginning(key.text())
                                + "' was changed by other writers at each attempt for " + timeout
                                + "; this operation changed nothing, so it is safe to retry",
                        null));
            }
            return attempt(written.before(), deadlineNanos);
        });
    }

    /** Returns null if there is nothing to do. A touch of an entry that has changed meanwhile is dropped, and counts as done. */
    private @Nullable CompletionStage<WriteResult<V>> taken(
            EntryStore.Access<?, V> access, Step step, EntryState<V> state) {
        if (step instanceof Step.Write write) {
            return access.put(key, write.content(), state.unchanged(), write.expiry(), true);
        }
        if (step instanceof Step.Remove) {
            return access.delete(key, state.unchanged(), true)
                    .thenApply(
                            written -> state.revision() == 0 && written.before().revision() == 0
                                    ? new WriteResult<>(true, 0, 0, state)
                                    : written);
        }
        if (step instanceof Step.Fill fill) {
            // A value that was loaded too late is dropped.
            return access.fill(key, fill, state.unchanged())
                    .thenApply(written -> !written.changed() && written.before().revision() == state.revision()
                            ? new WriteResult<>(true, 0, 0, state)
                            : written);
        }
        if (step instanceof Step.Touch touch) {
            return access.touch(key, state.unchanged(), touch.expiry())
                    .thenApply(touched -> new WriteResult<>(true, 0, state.version(), state));
        }
        return null;
    }
}
