package io.concord.client.internal.entries;

import io.concord.client.ChangeObserver;
import io.concord.client.Codec;
import io.concord.client.Entries;
import io.concord.client.Entry;
import io.concord.client.PutOption;
import io.concord.client.Registration;
import io.concord.client.Transaction;
import io.concord.client.Ttl;
import io.concord.client.internal.call.Calls;
import io.concord.client.internal.call.Json;
import io.concord.client.internal.call.Waiting;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Limits;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.protocol.QueryParameters;
import io.concord.core.protocol.Routes;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.transport.Request;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The entries of a namespace. Operations go in batches; only the pages of a long list are requests of their own.
 *
 * <p>Values are decoded when they are used, so an unreadable entry does not stop a list or a watch.
 */
public record StoredEntries<V>(Calls calls, Namespace namespace, Codec<V> codec) implements Entries<V> {
    private static final int PAGE_ENTRIES = 1_000;

    /**
     * A page of a list.
     *
     * @param revision at which all pages were read
     * @param cursor of the next page; empty after the last one
     */
    record Page<V>(long revision, List<Entry<V>> entries, Optional<String> cursor) {}

    @Override
    public <T> Entries<T> as(Codec<T> other) {
        return new StoredEntries<>(calls, namespace, other);
    }

    @Override
    public Entries<V> guardedBy(String fence) {
        return new GuardedEntries<>(this, fence);
    }

    @Override
    public CompletableFuture<Optional<Entry<V>>> getAsync(String key) {
        return calls.read(new BatchOperation.Get(at(key), false))
                .thenApply(outcome -> ((DataOutcome.Found) outcome).entry().map(this::read));
    }

    @Override
    public CompletableFuture<Long> putAsync(String key, V value, PutOption... options) {
        return put(key, value, Precondition.none(), options).thenApply(Outcome::revision);
    }

    @Override
    public CompletableFuture<Boolean> compareAndSetAsync(
            String key, long expectedRevision, V value, PutOption... options) {
        return put(key, value, isAt(expectedRevision), options).thenApply(DataOutcome.Written.class::isInstance);
    }

    private CompletableFuture<Outcome> put(String key, V value, Precondition precondition, PutOption... options) {
        var given = PutOptions.of(calls.api(), options);
        return calls.write(new DataOperation.Put(
                at(key), encoded(codec, value), precondition, given.ttl().expiry(), false, given.tags()));
    }

    @Override
    public CompletableFuture<Long> incrementAsync(String key, long by, Ttl ttl) {
        return calls.write(new DataOperation.Increment(
                        at(key), by, 0, calls.api().content(ttl).expiry()))
                .thenApply(outcome -> ((DataOutcome.Incremented) outcome).value());
    }

    @Override
    public CompletableFuture<Boolean> touchAsync(String key, Ttl ttl) {
        return calls.write(new DataOperation.Touch(
                        at(key), Precondition.none(), calls.api().content(ttl).expiry()))
                .thenApply(outcome -> ((DataOutcome.Touched) outcome).existed());
    }

    @Override
    public CompletableFuture<Boolean> deleteAsync(String key) {
        return delete(key, Precondition.none());
    }

    @Override
    public CompletableFuture<Boolean> deleteAsync(String key, long expectedRevision) {
        return delete(key, isAt(expectedRevision));
    }

    private CompletableFuture<Boolean> delete(String key, Precondition precondition) {
        return calls.write(new DataOperation.Delete(at(key), precondition, false))
                .thenApply(outcome -> outcome instanceof DataOutcome.Deleted deleted && deleted.existed());
    }

    @Override
    public CompletableFuture<Long> deleteAllAsync(String prefix) {
        return calls.write(new DataOperation.DeleteRange(namespace, KeyRange.prefix(prefix), false))
                .thenApply(outcome -> ((DataOutcome.RangeDeleted) outcome).count());
    }

    @Override
    public Iterable<Entry<V>> list(String prefix) {
        return () -> new Listing(prefix);
    }

    @Override
    public CompletableFuture<List<Entry<V>>> listAsync(String prefix) {
        return whole(prefix).thenApply(Page::entries);
    }

    /** Reads all pages, and returns them as one. */
    CompletableFuture<Page<V>> whole(String prefix) {
        return first(prefix).thenCompose(first -> withRest(prefix, first));
    }

    /**
     * Reads a list with one scan, which can use the standing connection. A list that does not fit starts again by HTTP, because only
     * those pages have one revision.
     */
    private CompletableFuture<Page<V>> first(String prefix) {
        var scan = new BatchOperation.Scan(
                namespace, KeyRange.prefix(prefix), null, Limits.RANGE_ENTRIES_MAX, false, false);
        return calls.read(scan).thenApply(DataOutcome.Listed.class::cast).thenCompose(listed -> {
            if (listed.more()) {
                return page(prefix, Optional.empty());
            }
            var entries = listed.entries().stream().map(this::read).toList();
            return CompletableFuture.completedFuture(new Page<>(listed.revision(), entries, Optional.empty()));
        });
    }

    private CompletableFuture<Page<V>> withRest(String prefix, Page<V> before) {
        return before.cursor().isEmpty()
                ? CompletableFuture.completedFuture(before)
                : page(prefix, before.cursor()).thenCompose(next -> {
                    var entries = new ArrayList<>(before.entries());
                    entries.addAll(next.entries());
                    return withRest(prefix, new Page<>(before.revision(), entries, next.cursor()));
                });
    }

    private CompletableFuture<Page<V>> page(String prefix, Optional<String> cursor) {
        var request = Request.get("the list of '" + KeyRange.prefix(prefix).prefix() + "'", Routes.KV)
                .with(QueryParameters.NAMESPACE, namespace.name())
                .with(QueryParameters.PREFIX, prefix)
                .with(QueryParameters.LIMIT, PAGE_ENTRIES);
        return calls.ask(cursor.map(text -> request.with(QueryParameters.CURSOR, text))
                        .orElse(request))
                .thenApply(page -> new Page<>(
                        page.get("revision").number(),
                        page.get("entries").elements().stream()
                                .map(entry -> calls.api().entry(entry.entry(), codec))
                                .toList(),
                        page.find("cursor").map(Json::text)));
    }

    @Override
    public CompletableFuture<Registration> watchAsync(String prefix, ChangeObserver<V> observer) {
        var watch = new Watch<>(this, prefix, observer);
        var subscription = calls.connection().watch(namespace, watch);
        return calls.begin(
                () -> {
                    subscription.close();
                    return CompletableFuture.completedFuture(null);
                },
                watch.begun(),
                "the watch of '" + prefix + "'",
                subscription::obstacle);
    }

    @Override
    public CompletableFuture<Registration> observeAsync(String prefix, Consumer<Map<String, Entry<V>>> observer) {
        var copy = new Copy<>(this, prefix, observer);
        var begun = calls.begin(copy::end, copy.complete(), "the observation of '" + prefix + "'", copy::obstacle);
        copy.follow();
        return begun;
    }

    @Override
    public Transaction transaction() {
        return new StoredTransaction(calls, namespace, Optional.empty());
    }

    /** Returns the bytes of a value with their content type. */
    // Justification: a codec may throw anything.
    @SuppressWarnings("IllegalCatch")
    static <V> Value encoded(Codec<V> codec, V value) {
        byte[] bytes;
        try {
            bytes = codec.encode(value);
        } catch (Exception e) {
            throw new IllegalArgumentException("a value cannot be written as " + codec.contentType(), e);
        }
        return Value.of(bytes, codec.contentType());
    }

    /** Returns an entry from the answer to an operation. Its deadline is in the cluster's time. */
    private Entry<V> read(io.concord.core.model.Entry stored) {
        var lifetime = stored.lifetime();
        return calls.api()
                .entry(
                        lifetime.hasDeadline()
                                ? stored.with(Lifetime.until(calls.connection()
                                        .timeOf(lifetime.deadlineMillis())
                                        .toEpochMilli()))
                                : stored,
                        codec);
    }

    /** Returns an entry from a watch. It has no deadline, because a watch does not report when that changes. */
    Entry<V> watched(io.concord.core.model.Entry stored) {
        return calls.api().entry(stored.with(Lifetime.FOREVER), codec);
    }

    private EntryName at(String key) {
        return new EntryName(namespace, new Key(key));
    }

    private static Precondition isAt(long revision) {
        return revision == ABSENT ? Precondition.absent() : Precondition.revisionIn(revision);
    }

    /** Reads the entries page by page. */
    private final class Listing implements Iterator<Entry<V>> {
        private final String prefix;
        private Page<V> page;
        private int next;

        Listing(String prefix) {
            this.prefix = prefix;
            this.page = Waiting.forRead(first(prefix));
        }

        @Override
        public boolean hasNext() {
            while (next == page.entries().size() && page.cursor().isPresent()) {
                page = Waiting.forRead(page(prefix, page.cursor()));
                next = 0;
            }
            return next < page.entries().size();
        }

        @Override
        public Entry<V> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            next++;
            return page.entries().get(next - 1);
        }
    }
}
