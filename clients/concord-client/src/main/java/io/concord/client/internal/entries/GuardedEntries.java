package io.concord.client.internal.entries;

import io.concord.client.ChangeObserver;
import io.concord.client.Codec;
import io.concord.client.Entries;
import io.concord.client.Entry;
import io.concord.client.PutOption;
import io.concord.client.Registration;
import io.concord.client.Ttl;
import io.concord.client.internal.call.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Entries whose writes need a lock. Each write is a transaction, because batches take no fence. */
record GuardedEntries<V>(StoredEntries<V> entries, String fence) implements Entries<V> {

    @Override
    public <T> Entries<T> as(Codec<T> codec) {
        return entries.as(codec).guardedBy(fence);
    }

    @Override
    public Entries<V> guardedBy(String other) {
        return entries.guardedBy(other);
    }

    @Override
    public CompletableFuture<Long> putAsync(String key, V value, PutOption... options) {
        return commit(write -> write.put(key, entries.codec(), value, options))
                .thenApply(done -> done.get("revision").number());
    }

    @Override
    public CompletableFuture<Boolean> compareAndSetAsync(
            String key, long expectedRevision, V value, PutOption... options) {
        return commit(write -> write.ifRevision(key, expectedRevision).put(key, entries.codec(), value, options))
                .thenApply(GuardedEntries::succeeded);
    }

    @Override
    public CompletableFuture<Long> incrementAsync(String key, long by, Ttl ttl) {
        return commit(write -> write.increment(key, by, ttl))
                .thenApply(done -> outcome(done).get("value").number());
    }

    @Override
    public CompletableFuture<Boolean> touchAsync(String key, Ttl ttl) {
        return commit(write -> write.touch(key, ttl)).thenApply(GuardedEntries::existed);
    }

    @Override
    public CompletableFuture<Boolean> deleteAsync(String key) {
        return commit(write -> write.delete(key)).thenApply(GuardedEntries::existed);
    }

    @Override
    public CompletableFuture<Boolean> deleteAsync(String key, long expectedRevision) {
        return commit(write -> write.ifRevision(key, expectedRevision).delete(key))
                .thenApply(done -> succeeded(done) && existed(done));
    }

    @Override
    public CompletableFuture<Long> deleteAllAsync(String prefix) {
        return commit(write -> write.deleteAll(prefix))
                .thenApply(done -> outcome(done).get("deleted").number());
    }

    private static boolean succeeded(Json done) {
        return done.get("succeeded").isTrue();
    }

    private static Json outcome(Json done) {
        return done.get("outcomes").elements().get(0);
    }

    private static boolean existed(Json done) {
        return outcome(done).get("existed").isTrue();
    }

    private CompletableFuture<Json> commit(UnaryOperator<StoredTransaction> steps) {
        return steps.apply(transaction()).send(entries.calls().connection().newRequestId());
    }

    @Override
    public StoredTransaction transaction() {
        return new StoredTransaction(entries.calls(), entries.namespace(), Optional.of(fence));
    }

    @Override
    public CompletableFuture<Optional<Entry<V>>> getAsync(String key) {
        return entries.getAsync(key);
    }

    @Override
    public Iterable<Entry<V>> list(String prefix) {
        return entries.list(prefix);
    }

    @Override
    public CompletableFuture<List<Entry<V>>> listAsync(String prefix) {
        return entries.listAsync(prefix);
    }

    @Override
    public CompletableFuture<Registration> watchAsync(String prefix, ChangeObserver<V> observer) {
        return entries.watchAsync(prefix, observer);
    }

    @Override
    public CompletableFuture<Registration> observeAsync(String prefix, Consumer<Map<String, Entry<V>>> observer) {
        return entries.observeAsync(prefix, observer);
    }
}
