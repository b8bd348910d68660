package io.concord.transport;

import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import java.util.Optional;

/**
 * A change of one entry, as a subscription reports it.
 *
 * @param entry the new entry; empty unless it was written
 * @param previous the entry before the change; empty if there was none, or if the store no longer has it
 * @param quiet whether listeners must not be notified; the event is only for near caches
 */
public record WatchedEvent(Type type, Key key, Optional<Entry> entry, Optional<Entry> previous, boolean quiet) {
    /** The kind of change. */
    public enum Type {
        WRITTEN,
        DELETED,
        EXPIRED
    }
}
