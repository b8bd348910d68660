package io.concord.core.operation;

import io.concord.core.model.Entry;
import io.concord.core.model.NamespaceSettings;
import java.util.List;
import java.util.Optional;

/** The outcome of a {@link DataOperation} that was carried out. */
public sealed interface DataOutcome extends Outcome {

    <R> R accept(Handler<R> handler);

    /**
     * The entry was written with this revision; see {@link Entry} for the other numbers.
     *
     * @param previous the entry before the write, if it was requested and existed
     */
    record Written(long revision, long createRevision, long version, Optional<Entry> previous) implements DataOutcome {
        @Override
        public List<Entry> returned() {
            return previous.map(List::of).orElseGet(List::of);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.written(this);
        }
    }

    /**
     * The key does not exist now. If it did not exist before either, the command made no revision. {@code previous} as in {@link
     * Written}.
     */
    record Deleted(long revision, boolean existed, Optional<Entry> previous) implements DataOutcome {
        @Override
        public List<Entry> returned() {
            return previous.map(List::of).orElseGet(List::of);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.deleted(this);
        }
    }

    /**
     * The entry has a new time to live and keeps its revision. If {@code existed} is false, there was no entry and nothing was
     * done.
     */
    record Touched(long revision, boolean existed) implements DataOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.touched(this);
        }
    }

    /** The entry was written with this revision and now has this value. */
    record Incremented(long revision, long createRevision, long version, long value) implements DataOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.incremented(this);
        }
    }

    /** The entry that was read; empty if the key does not exist. */
    record Found(long revision, Optional<Entry> entry) implements DataOutcome {
        @Override
        public List<Entry> returned() {
            return entry.map(List::of).orElseGet(List::of);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.found(this);
        }
    }

    /**
     * The first entries of a range, by ascending key.
     *
     * @param more whether the range has further entries; if so, this list is not empty
     */
    record Listed(long revision, List<Entry> entries, boolean more) implements DataOutcome {
        public Listed {
            entries = List.copyOf(entries);
        }

        @Override
        public List<Entry> returned() {
            return entries;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.listed(this);
        }
    }

    /** {@code count} entries were removed with this revision. If it is 0, the command made no revision. */
    record RangeDeleted(long revision, long count) implements DataOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.rangeDeleted(this);
        }
    }

    /**
     * A transaction was carried out.
     *
     * @param succeeded whether the comparisons held, and thus which branch was carried out
     * @param outcomes one for each step of that branch
     */
    record Executed(long revision, boolean succeeded, List<DataOutcome> outcomes) implements DataOutcome {
        public Executed {
            outcomes = List.copyOf(outcomes);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.executed(this);
        }
    }

    /** The namespace exists with these settings; {@code created} tells whether this command created it. */
    record NamespaceReady(long revision, boolean created, NamespaceSettings settings) implements DataOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.namespaceReady(this);
        }
    }

    /** The namespace does not exist now; {@code count} entries were removed with it. */
    record NamespaceDestroyed(long revision, boolean existed, long count) implements DataOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.namespaceDestroyed(this);
        }
    }

    /** The lease ends {@code ttlMillis} from now, unless it is kept alive. */
    record LeaseAlive(long revision, long leaseId, long ttlMillis) implements DataOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.leaseAlive(this);
        }
    }

    /** The lease has ended, and {@code count} entries were removed with it. */
    record LeaseRevoked(long revision, long count) implements DataOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.leaseRevoked(this);
        }
    }

    /**
     * The answer to a {@link Hold}. The client counts all times from sending that.
     *
     * @param holder {@link #NO_HOLDER} if it has ended, or if the store has too many: the client must drop all loans
     * @param termMillis how long the holder lasts at least
     * @param lentMillis for each wanted entry in order, its time to live: 0 if it is not lent, 2^63-1 if it never expires
     * @param recalls those that the holder has not confirmed
     */
    record Held(long revision, long holder, long termMillis, List<Long> lentMillis, Recalls recalls)
            implements DataOutcome {
        public static final long NO_HOLDER = 0;

        public Held {
            lentMillis = List.copyOf(lentMillis);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.held(this);
        }
    }

    /**
     * The answer to a {@link Subscribe}. It grants no lease.
     *
     * @param subscriber {@link #NONE} if it has left, is suspended or unknown, or would exceed a limit
     */
    record Subscribed(long revision, long subscriber) implements DataOutcome {
        public static final long NONE = 0;

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.subscribed(this);
        }
    }

    /**
     * The answer to {@link DataOperation.Invalidate}.
     *
     * @param stamp of exactly that deletion; 0 if the namespace is not open as a cache
     * @param unchanged whether no other write has invalidated the key or the tags since the given stamp
     */
    record Stamped(long revision, boolean existed, long stamp, boolean unchanged) implements DataOutcome {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.stamped(this);
        }
    }

    /** One method for each type of outcome. */
    interface Handler<R> {
        R written(Written written);

        R held(Held held);

        R stamped(Stamped stamped);

        R subscribed(Subscribed subscribed);

        R deleted(Deleted deleted);

        R touched(Touched touched);

        R incremented(Incremented incremented);

        R found(Found found);

        R listed(Listed listed);

        R rangeDeleted(RangeDeleted rangeDeleted);

        R executed(Executed executed);

        R namespaceReady(NamespaceReady namespaceReady);

        R namespaceDestroyed(NamespaceDestroyed namespaceDestroyed);

        R leaseAlive(LeaseAlive leaseAlive);

        R leaseRevoked(LeaseRevoked leaseRevoked);
    }
}
