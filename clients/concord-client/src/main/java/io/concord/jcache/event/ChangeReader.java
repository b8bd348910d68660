package io.concord.jcache.event;

import io.concord.cache.codec.keys.LongKeys;
import io.concord.core.model.CacheKeys;
import io.concord.core.model.Entry;
import io.concord.core.model.Escaped;
import io.concord.transport.WatchedEvent;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.cache.event.EventType;
import org.jspecify.annotations.Nullable;

/**
 * Decodes watched events to changes of a cache, if a listener wants them. An event that cannot be decoded is logged and skipped.
 * No exception of decoding reaches the caller, which is the thread of the watch. Not thread-safe.
 */
final class ChangeReader<K, V> {
    private static final System.Logger LOGGER = System.getLogger(ChangeReader.class.getName());

    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final EventSource<K, V> source;
    private long warnedNanos = System.nanoTime() - WARNING_NANOS;

    ChangeReader(EventSource<K, V> source) {
        this.source = source;
    }

    Optional<EntryChange<K, V>> read(WatchedEvent event, List<Registration<K, V>> listeners) {
        var type = typeOf(event);
        var interested = listeners.stream().filter(each -> each.wants(type)).toList();
        if (interested.isEmpty() || !CacheKeys.contains(event.key())) {
            return Optional.empty();
        }
        try {
            return Optional.of(decoded(event, type, interested.stream().anyMatch(Registration::wantsOldValue)));
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            log(
                    "listeners of the cache " + source.namespace() + " are not notified of a change of '"
                            + Escaped.beginning(event.key().text()) + "': its key or value cannot be decoded",
                    e);
            return Optional.empty();
        }
    }

    private EntryChange<K, V> decoded(WatchedEvent event, EventType type, boolean withOldValue) {
        var stored = event.entry().or(event::previous).map(Entry::value).orElse(null);
        var key = source.keys().decode(event.key(), stored);
        if (type == EventType.REMOVED || type == EventType.EXPIRED) {
            var last = valueIfReadable(event.previous());
            return new EntryChange<>(source.cache(), type, key, last, last);
        }
        var value = value(event.entry().orElseThrow());
        var old = withOldValue ? valueIfReadable(event.previous()) : null;
        return new EntryChange<>(source.cache(), type, key, value, old);
    }

    private V value(Entry entry) {
        return source.values().decode(LongKeys.valueOf(entry.key(), entry.value()));
    }

    /** Returns null if the old value cannot be decoded. The listeners still receive the change. */
    private @Nullable V valueIfReadable(Optional<Entry> entry) {
        try {
            return entry.isEmpty() ? null : value(entry.get());
        } catch (RuntimeException | LinkageError | StackOverflowError e) {
            log(
                    "the old value of '"
                            + Escaped.beginning(entry.orElseThrow().key().text()) + "' in the cache "
                            + source.namespace() + " cannot be decoded",
                    e);
            return null;
        }
    }

    /**
     * Logs at most one warning a minute, and the others as debug messages: another version of the application may write thousands
     * of entries.
     */
    private void log(String message, Throwable cause) {
        long now = System.nanoTime();
        var warns = now - warnedNanos >= WARNING_NANOS;
        if (warns) {
            warnedNanos = now;
        }
        LOGGER.log(warns ? Level.WARNING : Level.DEBUG, message, cause);
    }

    private static EventType typeOf(WatchedEvent event) {
        return switch (event.type()) {
            case WRITTEN ->
                event.entry()
                        .filter(entry -> entry.createRevision() == entry.revision())
                        .map(entry -> EventType.CREATED)
                        .orElse(EventType.UPDATED);
            case DELETED -> EventType.REMOVED;
            case EXPIRED -> EventType.EXPIRED;
        };
    }
}
