package io.concord.jcache.operation;

import io.concord.cache.cluster.EntryState;
import io.concord.cache.cluster.OperationResult;
import io.concord.cache.cluster.Pipeline;
import io.concord.cache.cluster.Step;
import io.concord.core.model.Precondition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Loads entries ahead of their use (JSR-107 {@code loadAll}). This does not count in the statistics, and does not call the
 * writer.
 */
public record Preloads<K, V>(Call<K, V> call) {

    /** Loads these keys, or only those without an entry. Completes with the number of entries that the loader returned. */
    public CompletionStage<Integer> loadAll(Set<? extends K> keys, boolean replaceExisting) {
        if (replaceExisting) {
            // The reads bring a current stamp.
            return Pipeline.each(new HashSet<K>(keys), this::found)
                    .thenCompose(all -> call.first(() -> {
                        long stamp = call.stamp();
                        var present = all.stream()
                                .filter(Found::present)
                                .map(Found::key)
                                .collect(Collectors.toSet());
                        return load(
                                new HashSet<>(keys),
                                (key, value) -> replaced(key, value, present.contains(key), stamp));
                    }));
        }
        return missing(keys)
                .thenCompose(missing -> call.first(() -> {
                    long stamp = call.stamp();
                    return load(
                            missing.keySet(),
                            (key, value) -> kept(key, missing.getOrDefault(key, EntryState.absent()), value, stamp));
                }));
    }

    /** Returns the keys without an entry, each with its state. That may be an entry that counts as a miss. */
    private CompletionStage<Map<K, EntryState<V>>> missing(Set<? extends K> keys) {
        return Pipeline.each(new HashSet<K>(keys), this::found).thenApply(all -> {
            var missing = new HashMap<K, EntryState<V>>();
            all.stream().filter(found -> !found.present()).forEach(found -> missing.put(found.key(), found.state()));
            return missing;
        });
    }

    private record Found<K, V>(K key, boolean present, EntryState<V> state) {}

    private CompletionStage<Found<K, V>> found(K key) {
        var name = call.name(key);
        return call.wiring().store().unreadableIsMiss()
                ? call.access().readFromCluster(name).thenApply(state -> new Found<>(key, state.isPresent(), state))
                : call.access()
                        .existsInCluster(name)
                        .thenApply(present -> new Found<>(key, present, EntryState.absent()));
    }

    private CompletionStage<Integer> load(
            Set<K> wanted, BiFunction<K, V, CompletionStage<OperationResult<Boolean>>> store) {
        var names = wanted.stream().map(key -> Map.entry(key, call.name(key))).toList();
        var loaded = new HashMap<>(call.wiring().loader().loadAll(wanted));
        names.stream()
                .filter(name -> loaded.containsKey(name.getKey()))
                .filter(name -> call.wiring().state().hasKeyChanged(name.getKey(), name.getValue()))
                .forEach(name -> loaded.remove(name.getKey()));
        return call.onceNotified(
                Pipeline.each(loaded.entrySet(), entry -> store.apply(entry.getKey(), entry.getValue()))
                        .thenApply(all -> Call.all(all, all.size())));
    }

    private CompletionStage<OperationResult<Boolean>> replaced(K key, V value, boolean present, long stamp) {
        var name = call.name(key);
        var entry = new Writes.Encoded<>(key, name, call.loaded(name, key, value));
        var rules = call.wiring().expiry();
        var expiry = rules.isFixed()
                ? Optional.of(rules.fixedForWrite())
                : present ? rules.forUpdate() : rules.forCreation();
        var access = call.lenient();
        // A processor or a put after a miss creates its entry like a load, and so refuses no other load.
        boolean mayMeetPut = !present && !call.wiring().writer().isConfigured();
        // The turn keeps a loaded value from looking like another instance's change to a running writer.
        return call.inTurn(
                        List.of(entry.name()),
                        turn -> expiry.map(term -> new Step.Fill(entry.content(), term, stamp))
                                .map(fill -> mayMeetPut
                                        ? new LoadedPuts<>(call).addOrRemove(entry, fill)
                                        : access.fill(entry.name(), fill, Precondition.none()))
                                .orElseGet(() -> access.delete(entry.name(), Precondition.none(), false)))
                .thenApply(written -> written.as(true));
    }

    private CompletionStage<OperationResult<Boolean>> kept(K key, EntryState<V> miss, V value, long stamp) {
        var name = call.name(key);
        return call.wiring()
                .expiry()
                .forCreation()
                .map(expiry -> call.wiring()
                        .entries()
                        .fillAfter(
                                miss,
                                call.access(),
                                name,
                                new Step.Fill(call.loaded(name, key, value), expiry, stamp),
                                false)
                        .thenApply(written -> written.as(true)))
                .orElseGet(() -> CompletableFuture.completedFuture(OperationResult.unchanged(true)));
    }
}
