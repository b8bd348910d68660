package io.concord.client.internal.entries;

import io.concord.client.Change;
import io.concord.client.ChangeObserver;
import io.concord.client.ConcordException;
import io.concord.transport.WatchObserver;
import io.concord.transport.WatchedEvent;
import java.util.concurrent.CompletableFuture;

/** Passes the changes of a range of entries on to an observer. */
final class Watch<V> implements WatchObserver {
    private final StoredEntries<V> entries;
    private final String prefix;
    private final ChangeObserver<V> observer;
    private final CompletableFuture<Void> begun = new CompletableFuture<>();
    private long revision;

    Watch(StoredEntries<V> entries, String prefix, ChangeObserver<V> observer) {
        this.entries = entries;
        this.prefix = prefix;
        this.observer = observer;
    }

    /** Returns a future that completes when every later change is reported, or fails if the watch is refused. */
    CompletableFuture<Void> begun() {
        return begun;
    }

    @Override
    public String prefix() {
        return prefix;
    }

    @Override
    public void begun(long since) {
        entries.calls().complete(begun);
    }

    @Override
    public void commitBegins(long next) {
        revision = next;
    }

    @Override
    public void event(WatchedEvent event) {
        observer.changed(new Change<>(
                switch (event.type()) {
                    case WRITTEN -> Change.Type.PUT;
                    case DELETED -> Change.Type.DELETE;
                    case EXPIRED -> Change.Type.EXPIRE;
                },
                event.key().text(),
                revision,
                event.entry().map(entries::watched),
                event.previous().map(entries::watched)));
    }

    @Override
    public void commitEnds(long ended) {}

    @Override
    public void progress(long reached) {}

    @Override
    public void gap(long resumeRevision) {
        observer.gap(resumeRevision);
    }

    @Override
    public void failed(RuntimeException failure) {
        if (!begun.completeExceptionally(failure)) {
            observer.ended((ConcordException) failure);
        }
    }
}
