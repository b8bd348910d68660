package io.concord.cache.near;

import io.concord.core.model.Author;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Namespace;
import io.concord.core.model.Value;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Reply;
import io.concord.core.protocol.batch.BatchOperation;
import io.concord.core.protocol.batch.BatchOutcome;
import io.concord.transport.Handling;
import io.concord.transport.StoreConnection;
import io.concord.transport.WatchObserver;
import io.concord.transport.WatchedEvent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** A store of one namespace. The test decides when answers and events arrive. */
final class FakeStore implements StoreConnection {
    static final Namespace CACHE = new Namespace("cache");

    final List<Request> requests = new ArrayList<>();
    final Deque<WatchedEvent> untold = new ArrayDeque<>();
    private final Map<Key, Entry> entries = new HashMap<>();
    private @Nullable WatchObserver observer;
    int readsTrustingClocks;
    long revision = 1;
    long reported = 1;

    /** A read that was sent. Its answer is the state of the store when the read is carried out. */
    final class Request {
        final BatchOperation.Read read;
        private final CompletableFuture<Reply> reply = new CompletableFuture<>();
        private @Nullable Outcome outcome;

        Request(BatchOperation.Read read) {
            this.read = read;
        }

        boolean isCarriedOut() {
            return outcome != null;
        }

        void carryOut() {
            outcome = outcomeOf(read);
        }

        void answer() {
            if (outcome == null) {
                carryOut();
            }
            requests.remove(this);
            reply.complete(Reply.first(Objects.requireNonNull(outcome)));
        }

        void fail(RuntimeException failure) {
            requests.remove(this);
            reply.completeExceptionally(failure);
        }
    }

    @Override
    public CompletionStage<Reply> read(BatchOperation.Read read, Handling handling) {
        readsTrustingClocks += handling.trustsClocks() ? 1 : 0;
        return read(read);
    }

    @Override
    public CompletionStage<Reply> read(BatchOperation.Read read) {
        var request = new Request(read);
        requests.add(request);
        return request.reply;
    }

    @Override
    public CompletionStage<Reply> write(DataOperation.Change change) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Subscription watch(Namespace namespace, WatchObserver watching) {
        observer = watching;
        return () -> {};
    }

    @Override
    public void close() {}

    Entry put(Key key, String value) {
        revision++;
        var entry = new Entry(
                key,
                Value.of(value.getBytes(StandardCharsets.UTF_8), "text/plain"),
                revision,
                revision,
                1,
                new Author("", "alice"),
                0,
                Lifetime.FOREVER);
        entries.put(key, entry);
        untold.add(new WatchedEvent(WatchedEvent.Type.WRITTEN, key, Optional.of(entry), Optional.empty(), false));
        return entry;
    }

    void delete(Key key) {
        revision++;
        entries.remove(key);
        untold.add(new WatchedEvent(WatchedEvent.Type.DELETED, key, Optional.empty(), Optional.empty(), true));
    }

    WatchObserver observer() {
        return Objects.requireNonNull(observer);
    }

    void begin() {
        untold.clear();
        reported = revision;
        observer().begun(revision);
    }

    void tellNext() {
        var event = untold.remove();
        reported++;
        observer().commitBegins(reported);
        observer().event(event);
        observer().commitEnds(reported);
    }

    void tellAll() {
        while (!untold.isEmpty()) {
            tellNext();
        }
    }

    void loseUnreported() {
        untold.clear();
        reported = revision;
        observer().gap(revision);
    }

    private Outcome outcomeOf(BatchOperation.Read read) {
        if (read instanceof BatchOperation.GetIfChanged get) {
            var entry = entries.get(get.at().key());
            return entry != null && entry.revision() == get.knownRevision()
                    ? new BatchOutcome.Unchanged(revision)
                    : new DataOutcome.Found(revision, Optional.ofNullable(entry));
        }
        EntryName at = ((BatchOperation.Get) read).at();
        return new DataOutcome.Found(revision, Optional.ofNullable(entries.get(at.key())));
    }
}
