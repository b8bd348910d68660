package io.concord.client.internal.history;

import io.concord.client.Edit;
import io.concord.client.Undo;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * An undo, with or without the condition that its entries are unchanged.
 *
 * @param edits returns the edit with a revision for that condition, or without one
 */
record StoredUndo<V>(Function<Optional<Long>, Edit<V>> edits, Optional<Long> since) implements Undo<V> {

    @Override
    public Undo<V> unchangedSince(long revision) {
        return new StoredUndo<>(edits, Optional.of(revision));
    }

    @Override
    public CompletableFuture<Preview<V>> dryRunAsync() {
        return edits.apply(since).dryRunAsync();
    }

    @Override
    public CompletableFuture<Result> commitAsync() {
        return edits.apply(since).commitAsync();
    }
}
