package io.concord.core.protocol.watch;

import io.concord.core.model.Author;
import io.concord.core.model.Entry;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.Key;
import io.concord.core.model.Limits;
import java.util.Optional;

/**
 * A frame of a watch. The changes of a commit are sent between {@link CommitBegun} and {@link CommitEnded}, so that neither side
 * must keep a commit of a million changes in memory. A commit without its end is incomplete and must be ignored.
 */
public sealed interface WatchFrame {

    <R> R accept(Handler<R> handler);

    /** A change of one entry. It belongs to the commit of the last {@link CommitBegun}. */
    sealed interface EntryFrame extends WatchFrame {
        Key key();

        /** Returns the entry before the change, if it was requested and existed. */
        Optional<Entry> previous();
    }

    /**
     * The beginning of a commit that concerns the watcher; at least one change follows.
     *
     * @param revision higher than those of all previous commits
     * @param writtenMillis when the write was first requested, since the epoch
     */
    record CommitBegun(long revision, long writtenMillis, Author author) implements WatchFrame {
        public CommitBegun {
            if (revision < 1) {
                throw new InvalidValueException("revision of a commit is " + revision + "; the first is 1");
            }
            Limits.requireTime(writtenMillis);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.commitBegun(this);
        }
    }

    /** An entry was created or replaced. */
    record Written(Entry entry, Optional<Entry> previous) implements EntryFrame {
        @Override
        public Key key() {
            return entry.key();
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.written(this);
        }
    }

    /**
     * An entry was deleted.
     *
     * @param quiet whether listeners of a cache should ignore the event
     */
    record Deleted(Key key, Optional<Entry> previous, boolean quiet) implements EntryFrame {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.deleted(this);
        }
    }

    /** An entry expired, or its lease ended without being kept alive. */
    record Expired(Key key, Optional<Entry> previous) implements EntryFrame {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.expired(this);
        }
    }

    /** The end of a commit. If the watch breaks after this frame, it can resume after this revision. */
    record CommitEnded(long revision) implements WatchFrame {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.commitEnded(this);
        }
    }

    /** The watcher has received everything up to and including this revision. */
    record Progress(long revision) implements WatchFrame {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.progress(this);
        }
    }

    /**
     * The server ends the watch because the watcher is too slow. {@code resumeRevision} is the first revision that was not sent.
     */
    record Cut(String reason, long resumeRevision) implements WatchFrame {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.cut(this);
        }
    }

    /** The watch has ended. {@code resumeRevision} is the first revision that was not sent. */
    record Ended(String reason, long resumeRevision) implements WatchFrame {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.ended(this);
        }
    }

    /** One method for each type of frame. */
    interface Handler<R> {
        R commitBegun(CommitBegun begun);

        R written(Written written);

        R deleted(Deleted deleted);

        R expired(Expired expired);

        R commitEnded(CommitEnded ended);

        R progress(Progress progress);

        R cut(Cut cut);

        R ended(Ended ended);
    }
}
