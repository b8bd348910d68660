package io.concord.cache.operation;

import io.concord.core.model.Key;
import io.concord.core.model.Precondition;
import io.concord.core.model.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Unconditional writes, some of which return the previous entry.
 *
 * <p>An operation that returns the previous entry reads it first, so an unreadable entry stays unchanged.
 */
public record Writes<K, V>(Call<K, V> call) {
    public record Encoded<K>(K key, Key name, Content content) {}

    /** Creates or replaces an entry. The tags replace all its earlier ones. */
    public CompletionStage<Boolean> put(K key, V value, Tags tags) {
        return put(encoded(key, value, tags), value).thenApply(OperationResult::result);
    }

    public CompletionStage<OperationResult<Boolean>> put(Encoded<K> entry, V value) {
        long since = System.nanoTime();
        var stored = call.inTurn(List.of(entry.name()), turn -> {
            call.wiring().writer().write(entry.key(), value);
            return new Writes<>(turn).stored(entry);
        });
        return call.onceNotified(
                stored.thenApply(done -> new OperationResult<>(counted(done, since), done.revision())));
    }

    /**
     * Stores all entries. If the writer fails for some of them, stores only the others, and then fails with the writer's
     * exception.
     */
    public CompletionStage<Long> putAll(Map<? extends K, ? extends V> entries) {
        long since = System.nanoTime();
        var encoded = new ArrayList<Encoded<K>>(entries.size());
        entries.forEach((key, value) -> encoded.add(encoded(key, value)));
        var names = encoded.stream().map(Encoded::name).toList();
        return call.partOnceNotified(call.inTurn(names, turn -> {
            var written = call.wiring().writer().writeAll(entries);
            var taken = encoded.stream()
                    .filter(entry -> written.done().contains(entry.key()))
                    .toList();
            return new Writes<>(turn)
                    .storedAll(taken, since)
                    .thenApply(done -> new Call.Part<>(done, written.failure()));
        }));
    }

    /** Stores a value. Completes with the previous entry. */
    public CompletionStage<EntryState<V>> getAndPut(K key, V value) {
        long since = System.nanoTime();
        var entry = encoded(key, value);
        var statistics = call.wiring().statistics();
        // The previous entry is read before it is replaced: if it cannot be decoded, it must not be lost.
        var exchanged = call.updateInTurn(entry.name(), state -> {
            call.wiring().writer().write(key, value);
            return decided(entry, state);
        });
        return call.onceNotified(exchanged.thenApply(done -> {
            statistics.get(done.result().before().isPresent(), since);
            statistics.puts(done.result().stored() ? 1 : 0, since);
            return new OperationResult<>(done.result().before(), done.revision());
        }));
    }

    private CompletionStage<OperationResult<Long>> storedAll(List<Encoded<K>> entries, long since) {
        return Pipeline.each(entries, this::stored).thenApply(all -> {
            var count = all.stream().filter(OperationResult::result).count();
            call.wiring().statistics().puts(count, since);
            return Call.all(all, count);
        });
    }

    /** Completes with false if there was no entry and the new one would expire at once. */
    CompletionStage<OperationResult<Boolean>> stored(Encoded<K> entry) {
        if (call.wiring().expiry().isFixed()) {
            return sent(entry).thenApply(written -> new OperationResult<>(true, written.revision()));
        }
        return call.update(entry.name(), state -> decided(entry, state))
                .thenApply(done -> new OperationResult<>(done.result().stored(), done.revision()));
    }

    private CompletionStage<WriteResult<V>> sent(Encoded<K> entry) {
        return call.access()
                .put(
                        entry.name(),
                        entry.content(),
                        Precondition.none(),
                        call.wiring().expiry().fixedForWrite(),
                        false);
    }

    private record Exchange<V>(EntryState<V> before, boolean stored) {}

    private Decision<Exchange<V>> decided(Encoded<K> entry, EntryState<V> state) {
        var expiry = call.wiring().expiry().forWrite(state);
        return new Decision<>(
                Step.write(state, entry.content(), expiry),
                new Exchange<>(state, state.isPresent() || expiry.isPresent()));
    }

    private OperationResult<Boolean> counted(OperationResult<Boolean> done, long since) {
        call.wiring().statistics().puts(done.result() ? 1 : 0, since);
        return done;
    }

    Encoded<K> encoded(K key, V value) {
        return encoded(key, value, Tags.NONE);
    }

    private Encoded<K> encoded(K key, V value, Tags tags) {
        var name = call.name(key);
        return new Encoded<>(key, name, call.encoded(name, key, value, tags));
    }
}
