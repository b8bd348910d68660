package io.concord.core.state;

import io.concord.core.history.Scope;
import io.concord.core.model.ChangeEvent;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * A part of a commit: one event, or all events of one removal of many entries. Those are created only when they are read, and
 * until then take no memory of their own.
 */
sealed interface CommitPart {
    /** Approximate memory of an event without its entries, in bytes. */
    int EVENT_BYTES = 200;

    Iterator<ChangeEvent> events();

    /** Returns the events of a scope, without a look at the others. */
    Iterator<ChangeEvent> events(Scope scope);

    /** Returns the approximate memory that this change retains, in bytes. */
    long bytes();

    /** Returns the number of events. */
    long count();

    /** Returns the entries of a namespace before this change. {@code after} are the entries after it. */
    PersistentMap<Key, Entry> undo(Namespace namespace, PersistentMap<Key, Entry> after);

    /** A single event. */
    record Single(ChangeEvent event) implements CommitPart {
        @Override
        public Iterator<ChangeEvent> events() {
            return List.of(event).iterator();
        }

        @Override
        public Iterator<ChangeEvent> events(Scope scope) {
            return scope.contains(new EntryName(event.namespace(), event.key()))
                    ? events()
                    : Collections.emptyIterator();
        }

        @Override
        public long bytes() {
            return EVENT_BYTES
                    + event.accept(new ChangeEvent.Handler<Long>() {
                        @Override
                        public Long entryWritten(ChangeEvent.EntryWritten written) {
                            return Space.bytesOf(written.entry())
                                    + Space.bytesOf(written.previous().orElse(null));
                        }

                        @Override
                        public Long entryDeleted(ChangeEvent.EntryDeleted deleted) {
                            return Space.bytesOf(deleted.previous());
                        }

                        @Override
                        public Long entryExpired(ChangeEvent.EntryExpired expired) {
                            return Space.bytesOf(expired.previous());
                        }
                    });
        }

        @Override
        public long count() {
            return 1;
        }

        @Override
        public PersistentMap<Key, Entry> undo(Namespace namespace, PersistentMap<Key, Entry> after) {
            if (!event.namespace().equals(namespace)) {
                return after;
            }
            return event.accept(new ChangeEvent.Handler<PersistentMap<Key, Entry>>() {
                @Override
                public PersistentMap<Key, Entry> entryWritten(ChangeEvent.EntryWritten written) {
                    return written.previous()
                            .map(previous -> after.put(previous.key(), previous))
                            .orElseGet(() -> after.remove(written.key()));
                }

                @Override
                public PersistentMap<Key, Entry> entryDeleted(ChangeEvent.EntryDeleted deleted) {
                    return after.put(deleted.key(), deleted.previous());
                }

                @Override
                public PersistentMap<Key, Entry> entryExpired(ChangeEvent.EntryExpired expired) {
                    return after.put(expired.key(), expired.previous());
                }
            });
        }
    }

    /** The removal of many entries of one namespace: of a range, a tag, a lease or the whole namespace. */
    record ManyRemoved(
            Namespace namespace, PersistentMap<Key, Entry> removed, long entryBytes, long revision, Removal removal)
            implements CommitPart {
        @Override
        public Iterator<ChangeEvent> events() {
            return eventsOf(removed);
        }

        @Override
        public Iterator<ChangeEvent> events(Scope scope) {
            return eventsOf(removed.dropWhile(key -> scope.beginsAfter(new EntryName(namespace, key)))
                    .takeWhile(key -> scope.contains(new EntryName(namespace, key))));
        }

        /** Returns the events of a part of the removed entries. */
        Iterator<ChangeEvent> eventsOf(PersistentMap<Key, Entry> part) {
            var entries = part.iterator();
            return new Iterator<>() {
                @Override
                public boolean hasNext() {
                    return entries.hasNext();
                }

                @Override
                public ChangeEvent next() {
                    return removal.event(namespace, entries.next().getValue(), revision);
                }
            };
        }

        @Override
        public long bytes() {
            return entryBytes + (long) removed.size() * EVENT_BYTES;
        }

        @Override
        public long count() {
            return removed.size();
        }

        @Override
        public PersistentMap<Key, Entry> undo(Namespace other, PersistentMap<Key, Entry> after) {
            if (!namespace.equals(other)) {
                return after;
            }
            var before = after;
            for (var entry : removed) {
                before = before.put(entry.getKey(), entry.getValue());
            }
            return before;
        }
    }
}
