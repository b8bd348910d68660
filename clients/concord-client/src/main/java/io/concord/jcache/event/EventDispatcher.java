package io.concord.jcache.event;

import io.concord.transport.WatchObserver;
import io.concord.transport.WatchedEvent;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.cache.event.CacheEntryListenerException;
import org.jspecify.annotations.Nullable;

/**
 * Observes the watch of a cache for its listeners. Collects the events of a commit, and notifies the listeners once the commit is
 * complete. If the watch is refused, changes until it begins again are lost.
 */
final class EventDispatcher<K, V> implements WatchObserver, AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(EventDispatcher.class.getName());

    private final EventSource<K, V> source;
    private final List<Registration<K, V>> registrations;
    private final Deliveries deliveries;
    private final ListenerThreads threads;
    private final ChangeReader<K, V> reader;
    private final List<WatchedEvent> commit = new ArrayList<>();
    private volatile CompletableFuture<Void> begun = new CompletableFuture<>();
    private volatile boolean ended;
    private volatile boolean refused;
    private long notifiedRevision;

    EventDispatcher(
            EventSource<K, V> source,
            List<Registration<K, V>> registrations,
            Deliveries deliveries,
            ListenerThreads threads) {
        this.source = source;
        this.registrations = registrations;
        this.deliveries = deliveries;
        this.threads = threads;
        this.reader = new ChangeReader<>(source);
    }

    /**
     * Starts the watch if there is none; after a refusal, without waiting for the pause to end. Completes when the watch has
     * started; fails if it is refused.
     */
    CompletableFuture<Void> begin() {
        var start = begun;
        source.watch().begin();
        return start;
    }

    /** Returns whether the watch was refused and has not started again yet. */
    boolean isRefused() {
        return refused;
    }

    @Override
    public void begun(long revision) {
        deliveries.restartAt(revision);
        notifiedRevision = Math.min(notifiedRevision, revision);
        if (notifiedRevision > 0 && revision > notifiedRevision) {
            lost(revision, "the watch of the cache was refused meanwhile");
        } else {
            reached(revision);
        }
        refused = false;
        begun.complete(null);
    }

    @Override
    public void commitBegins(long revision) {
        commit.clear();
    }

    @Override
    public void event(WatchedEvent event) {
        if (!event.quiet()) {
            commit.add(event);
        }
    }

    @Override
    public void commitEnds(long revision) {
        var events = List.copyOf(commit);
        commit.clear();
        if (ended) {
            return;
        }
        var listeners = List.copyOf(registrations);
        var changes = events.stream()
                .map(event -> reader.read(event, listeners))
                .flatMap(Optional::stream)
                .toList();
        notifyAsynchronous(revision, changes, listeners);
        notifiedRevision = revision;
        deliveries.ran(revision, notifySynchronous(changes, listeners));
    }

    @Override
    public void progress(long revision) {
        reached(revision);
    }

    @Override
    public void gap(long resumeRevision) {
        deliveries.restartAt(resumeRevision);
        lost(resumeRevision, "the cluster no longer has the changes up to revision " + resumeRevision);
    }

    private void lost(long resumeRevision, String why) {
        commit.clear();
        LOGGER.log(
                Level.WARNING,
                "listeners of the cache " + source.namespace() + " are not notified of changes after revision "
                        + notifiedRevision + " up to revision " + resumeRevision + ": " + why);
        notifiedRevision = resumeRevision;
        deliveries.lost(resumeRevision, why);
    }

    @Override
    public void failed(RuntimeException failure) {
        refused = true;
        var start = begun;
        begun = new CompletableFuture<>();
        start.completeExceptionally(failure);
        deliveries.end("the watch has ended: " + failure.getMessage());
    }

    @Override
    public void close() {
        ended = true;
        source.watch().leave(this);
    }

    private void reached(long revision) {
        if (!ended) {
            notifiedRevision = Math.max(notifiedRevision, revision);
            deliveries.ran(revision, null);
        }
    }

    private @Nullable CacheEntryListenerException notifySynchronous(
            List<EntryChange<K, V>> changes, List<Registration<K, V>> listeners) {
        CacheEntryListenerException first = null;
        for (var listener : listeners) {
            if (listener.isSynchronous()) {
                var failure = notifyListener(listener, changes);
                first = first == null ? failure : first;
            }
        }
        return first;
    }

    private void notifyAsynchronous(
            long revision, List<EntryChange<K, V>> changes, List<Registration<K, V>> listeners) {
        var asynchronous =
                listeners.stream().filter(each -> !each.isSynchronous()).toList();
        if (!asynchronous.isEmpty() && !changes.isEmpty()) {
            threads.run(revision, () -> asynchronous.forEach(listener -> notifyListener(listener, changes)));
        }
    }

    /**
     * Notifies a listener. Its failure does not affect the others. It is logged, because a change by another JVM has no caller
     * that could receive it.
     */
    private @Nullable CacheEntryListenerException notifyListener(
            Registration<K, V> listener, List<EntryChange<K, V>> changes) {
        try {
            listener.notifyListener(changes);
            return null;
        } catch (CacheEntryListenerException e) {
            LOGGER.log(Level.WARNING, "a listener of the cache " + source.namespace() + " failed", e);
            return e;
        }
    }
}
