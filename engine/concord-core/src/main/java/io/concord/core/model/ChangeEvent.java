package io.concord.core.model;

import java.util.Optional;

/** A change of one entry, as watchers see it. All events of one commit share its revision. */
public sealed interface ChangeEvent {

    Namespace namespace();

    Key key();

    /** The revision of the commit that made the change. */
    long revision();

    /** Returns the entry before the change; empty if the key did not exist. */
    Optional<Entry> replaced();

    <R> R accept(Handler<R> handler);

    /** An entry was written: created, or replaced if there is a previous one. */
    record EntryWritten(Namespace namespace, Entry entry, Optional<Entry> previous) implements ChangeEvent {
        @Override
        public Key key() {
            return entry.key();
        }

        @Override
        public long revision() {
            return entry.revision();
        }

        @Override
        public Optional<Entry> replaced() {
            return previous;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.entryWritten(this);
        }
    }

    /**
     * An entry was deleted. The revision is that of the deletion, not that of the entry.
     *
     * @param quiet whether listeners of a cache must not be notified; watchers receive the event anyway
     */
    record EntryDeleted(Namespace namespace, Entry previous, long revision, boolean quiet) implements ChangeEvent {
        @Override
        public Key key() {
            return previous.key();
        }

        @Override
        public Optional<Entry> replaced() {
            return Optional.of(previous);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.entryDeleted(this);
        }
    }

    /** An entry expired, by its own deadline or with its lease. */
    record EntryExpired(Namespace namespace, Entry previous, long revision) implements ChangeEvent {
        @Override
        public Key key() {
            return previous.key();
        }

        @Override
        public Optional<Entry> replaced() {
            return Optional.of(previous);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.entryExpired(this);
        }
    }

    /** One method for each kind of event. */
    interface Handler<R> {
        R entryWritten(EntryWritten event);

        R entryDeleted(EntryDeleted event);

        R entryExpired(EntryExpired event);
    }
}
