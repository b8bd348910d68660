package io.concord.cache.operation;

import io.concord.cache.near.LocalCopies;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Key;
import io.concord.core.protocol.ErrorCode;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Reads, including their access expiry, read-through and statistics. Reads are linearizable, except those that a near cache
 * answers within a bound of staleness.
 */
public record Reads<K, V>(Call<K, V> call) {

    /**
     * Returns whether there is an entry. Reads from the same place as {@link #read}, so that the two agree within a bound of
     * staleness.
     */
    public CompletionStage<Boolean> containsKey(K key) {
        var name = call.name(key);
        if (keepsTimeToLive()) {
            return call.access().exists(name);
        }
        return call.wiring().store().unreadableIsMiss()
                ? call.access().readFromCluster(name).thenApply(EntryState::isPresent)
                : call.access().existsInCluster(name);
    }

    /** Returns whether reads never change the time to live, and therefore need not go to the cluster. */
    public boolean keepsTimeToLive() {
        var expiry = call.wiring().expiry();
        return expiry.isFixed() && expiry.fixedForAccess().isEmpty();
    }

    /** Returns the entry; if there is none, the value from the loader. */
    public CompletionStage<EntryState<V>> read(K key) {
        return read(key, call.name(key));
    }

    public CompletionStage<EntryState<V>> read(K key, Key name) {
        if (readsThrough()) {
            var loading = new Loading<>(
                    call,
                    one -> Collections.singletonMap(key, call.wiring().loader().load(key)));
            return loading.read(Map.of(key, name))
                    .thenApply(entries -> entries.values().iterator().next());
        }
        long since = System.nanoTime();
        return readUncounted(key, name).thenApply(state -> {
            call.wiring().statistics().get(state.isPresent(), since);
            return state;
        });
    }

    private boolean readsThrough() {
        return call.wiring().loader().onMiss() && call.wiring().loader().isConfigured();
    }

    /** Returns the entry without the loader and the statistics. */
    public CompletionStage<EntryState<V>> readUncounted(K key, Key name) {
        return readAndTouch(name).thenApply(state -> {
            if (state.isPresent() && call.wiring().store().near() instanceof LocalCopies copies && keepsTimeToLive()) {
                copies.alias(name, key);
            }
            return state;
        });
    }

    /** Returns the entry without calling the loader. */
    public CompletionStage<EntryState<V>> readStored(K key) {
        long since = System.nanoTime();
        return readAndTouch(call.name(key)).thenApply(state -> {
            call.wiring().statistics().get(state.isPresent(), since);
            return state;
        });
    }

    /** Returns the existing entries, and the values from the loader for the other keys. */
    public CompletionStage<Map<K, V>> getAll(Set<? extends K> keys) {
        call.wiring().arguments().keys(keys);
        var names = new HashMap<K, Key>();
        keys.forEach(key -> names.put(key, call.name(key)));
        if (readsThrough()) {
            return new Loading<>(call, call.wiring().loader()::loadAll)
                    .read(names)
                    .thenApply(all -> values(all.entrySet()));
        }
        long since = System.nanoTime();
        return Pipeline.each(
                        names.entrySet(),
                        name -> readAndTouch(name.getValue()).thenApply(state -> Map.entry(name.getKey(), state)))
                .thenApply(all -> {
                    var found = values(all);
                    call.wiring().statistics().gets(found.size(), all.size() - found.size(), since);
                    return found;
                });
    }

    private Map<K, V> values(Collection<Map.Entry<K, EntryState<V>>> entries) {
        var found = new HashMap<K, V>();
        for (var entry : entries) {
            var value = entry.getValue().value();
            if (value != null) {
                found.put(entry.getKey(), value);
            }
        }
        return found;
    }

    /** Reads an entry and applies the access expiry. Reads from memory only if there is no access expiry. */
    private CompletionStage<EntryState<V>> readAndTouch(Key name) {
        var expiry = call.wiring().expiry();
        if (expiry.isFixed()) {
            return expiry.fixedForAccess()
                    .map(ttl -> call.access().getAndTouch(name, ttl))
                    .orElseGet(() -> call.access().read(name));
        }
        return call.access().readFromCluster(name).thenCompose(state -> touched(name, state));
    }

    /** Counts an entry that an iterator returns as a hit, and applies the access expiry. */
    public CompletionStage<EntryState<V>> iterated(EntryStore.KeyedState<K, V> entry) {
        call.wiring().statistics().get(true, System.nanoTime());
        return touched(entry.name(), entry.state());
    }

    /** Applies the access expiry, and then completes with the same entry. */
    private CompletionStage<EntryState<V>> touched(Key name, EntryState<V> state) {
        if (!state.isPresent()) {
            return CompletableFuture.completedFuture(state);
        }
        var step = Step.touch(state, call.wiring().expiry().forAccess());
        if (step instanceof Step.Touch touch) {
            return call.access().touch(name, state.unchanged(), touch.expiry()).thenApply(done -> state);
        }
        if (step instanceof Step.Remove) {
            return call.access().delete(name, state.unchanged(), false).thenApply(done -> state);
        }
        return CompletableFuture.completedFuture(state);
    }

    /** Like {@link #keep}, but completes with the value if the cache is full or the value is too large. */
    CompletionStage<OperationResult<EntryState<V>>> keepIfRoom(K key, EntryState<V> miss, V value, long stamp) {
        return CompletableFuture.completedFuture(value)
                .thenCompose(loaded -> keep(key, miss, loaded, stamp))
                .exceptionallyCompose(failure -> {
                    var cause = failure.getCause();
                    if (cause == null || !lacksRoom(cause)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    call.wiring().loader().notStored(call.wiring().store().namespace(), cause);
                    return CompletableFuture.completedFuture(OperationResult.unchanged(new EntryState<>(value, 0, 0)));
                });
    }

    /** The codec already refuses a value that no cluster accepts. */
    private static boolean lacksRoom(Throwable failure) {
        return OpeningRequest.isRefused(failure, ErrorCode.STORAGE_FULL)
                || OpeningRequest.isRefused(failure, ErrorCode.TOO_LARGE)
                || failure.getCause() instanceof InvalidValueException;
    }

    /** Stores a loaded value, unless its key has changed since the stamp. Completes with the existing entry, if any. */
    CompletionStage<OperationResult<EntryState<V>>> keep(K key, EntryState<V> miss, V value, long stamp) {
        var name = call.name(key);
        var unstored = new EntryState<>(value, 0, 0);
        var expiry = call.wiring().expiry().forCreation();
        if (expiry.isEmpty()) {
            return CompletableFuture.completedFuture(OperationResult.unchanged(unstored));
        }
        return call.access()
                .fill(name, new Step.Fill(call.encoded(name, key, value), expiry.get(), stamp), miss.unchanged())
                .thenApply(written -> {
                    if (written.changed()) {
                        return new OperationResult<>(
                                new EntryState<>(value, written.revision(), written.version()), written.revision());
                    }
                    return OperationResult.unchanged(written.before().isPresent() ? written.before() : unstored);
                });
    }
}
