package io.concord.core.operation;

import io.concord.core.model.CacheKeys;
import io.concord.core.model.Comparison;
import io.concord.core.model.EntryName;
import io.concord.core.model.Evictable;
import io.concord.core.model.Expiry;
import io.concord.core.model.InvalidValueException;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Limits;
import io.concord.core.model.Namespace;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.model.Precondition;
import io.concord.core.model.Tag;
import io.concord.core.model.Tags;
import io.concord.core.model.Value;
import java.util.List;
import java.util.Optional;

/** An operation on entries, namespaces or leases. */
public sealed interface DataOperation extends Operation
        permits DataOperation.Step,
                DataOperation.Change,
                DataOperation.OnEntry,
                DataOperation.OnNamespace,
                Transaction {

    <R> R accept(Handler<R> handler);

    /** An operation that can stand in a transaction. */
    sealed interface Step extends DataOperation {
        /** Returns the single entry that this step writes; empty if it writes none or a range. */
        default Optional<EntryName> written() {
            return this instanceof Change && this instanceof OnEntry one ? Optional.of(one.at()) : Optional.empty();
        }
    }

    /** An operation that changes data. It can be sent in a batch. */
    sealed interface Change extends DataOperation
            permits Put,
                    Fill,
                    Delete,
                    Touch,
                    Increment,
                    GetAndTouch,
                    Replace,
                    DeleteRange,
                    DeleteTagged,
                    CreateNamespace,
                    OpenCache,
                    DestroyNamespace,
                    GrantLease,
                    KeepLease,
                    RevokeLease,
                    Hold,
                    Subscribe,
                    Invalidate {
        /** Returns whether this is a removal that spares all keys but {@link io.concord.core.model.CacheKeys}. */
        default boolean cachedOnly() {
            return false;
        }

        /** Returns the operation that the log has for this change. */
        default DataOperation inLog() {
            return this;
        }
    }

    /** An operation on one entry. */
    sealed interface OnEntry extends DataOperation {
        EntryName at();

        /** Returns whether the outcome contains the entry. */
        default boolean returning() {
            return false;
        }
    }

    /** An operation on a whole namespace, or on a range of its entries. */
    sealed interface OnNamespace extends DataOperation {
        Namespace namespace();
    }

    /**
     * Creates or replaces an entry.
     *
     * @param returning whether the outcome contains the previous entry, even if the precondition fails
     * @param tags replace all tags of the previous entry
     */
    record Put(EntryName at, Value value, Precondition precondition, Expiry expiry, boolean returning, Tags tags)
            implements Step, Change, OnEntry {
        /** Creates an operation that writes an entry without tags. */
        public Put(EntryName at, Value value, Precondition precondition, Expiry expiry, boolean returning) {
            this(at, value, precondition, expiry, returning, Tags.NONE);
        }

        @Override
        public boolean grows() {
            return true;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.put(this);
        }
    }

    /**
     * Stores a value that a cache has loaded. Fails like a precondition if a change has invalidated the key, or a tag of the put, since
     * the load began. The namespace counts as missing until {@link OpenCache} has opened it.
     *
     * @param stamp from an answer that the client received before the load began
     */
    record Fill(Put put, long stamp) implements Change, OnEntry {
        @Override
        public EntryName at() {
            return put.at();
        }

        @Override
        public boolean returning() {
            return put.returning();
        }

        @Override
        public boolean grows() {
            return true;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.fill(this);
        }
    }

    /** Removes an entry if it exists; {@code returning} as in {@link Put}. */
    record Delete(EntryName at, Precondition precondition, boolean returning) implements Step, Change, OnEntry {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.delete(this);
        }
    }

    /** Changes the time to live of an entry. Its value, tags and revision stay the same. */
    record Touch(EntryName at, Precondition precondition, Expiry expiry) implements Step, Change, OnEntry {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.touch(this);
        }
    }

    /**
     * Adds to the value of an entry, which must be a decimal number of 64 bits. The entry keeps its tags. If the key does not
     * exist, the entry is created.
     *
     * @param initial value before the addition if the key does not exist
     */
    record Increment(EntryName at, long delta, long initial, Expiry expiry) implements Step, Change, OnEntry {
        @Override
        public boolean grows() {
            return true;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.increment(this);
        }
    }

    /** Reads an entry. */
    record Get(EntryName at) implements Step, OnEntry {
        @Override
        public boolean returning() {
            return true;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.get(this);
        }
    }

    /** Changes the time to live of an entry and reads the entry in one atomic step. The log has a transaction for it. */
    record GetAndTouch(EntryName at, Expiry expiry) implements Change, OnEntry {
        @Override
        public boolean returning() {
            return true;
        }

        @Override
        public Transaction inLog() {
            var touch = new Touch(at, Precondition.none(), expiry);
            return new Transaction(List.of(), List.of(touch, new Get(at)), List.of());
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.transaction(inLog());
        }
    }

    /**
     * A put that requires the bytes of the present value. It can follow a write whose revision is still unknown, so one batch carries
     * several updates of an entry. Fails like a precondition. The log has a transaction for it.
     *
     * @param sinceRevision the entry must have existed at this revision, and ever since
     */
    record Replace(Put put, Value expected, long sinceRevision) implements Change, OnEntry {
        private static final Value EMPTY = Value.of(new byte[0], "text/plain");

        @Override
        public EntryName at() {
            return put.at();
        }

        @Override
        public boolean returning() {
            return put.returning();
        }

        @Override
        public boolean grows() {
            return true;
        }

        @Override
        public Transaction inLog() {
            var refused = new Put(at(), EMPTY, Precondition.revisionIn(), Expiry.never(), returning());
            return new Transaction(
                    List.of(
                            new Comparison.Content(at(), Comparison.Relation.EQUAL, expected),
                            new Comparison.Numeric(
                                    at(),
                                    Comparison.Field.CREATE_REVISION,
                                    Comparison.Relation.LESS,
                                    sinceRevision + 1)),
                    List.of(put),
                    List.of(refused));
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.transaction(inLog());
        }
    }

    /**
     * Deletes an entry for the put of a local cache; answered by {@link DataOutcome.Stamped}.
     *
     * @param tags of the local value
     * @param since the stamp from before its load, or a flag. Below format level 9, a flag counts as a stamp that no key can meet
     */
    record Invalidate(EntryName at, Tags tags, long since) implements Change, OnEntry {
        private static final long BY_FINGERPRINT = 1L << 62;
        private static final long ONLY_ENTRY = 1L << 61;

        /** Returns the eviction of a private key. The log gets only its fingerprint, so its shared entry stays. */
        public static Invalidate byFingerprint(EntryName at, Tags tags, long since) {
            return new Invalidate(
                    new EntryName(at.namespace(), CacheKeys.standInFor(at.key())), tags, since | BY_FINGERPRINT);
        }

        /** Returns the deletion of a shared entry whose fingerprint was invalidated already. Local values and running loads stay. */
        public static Invalidate onlyEntry(EntryName at) {
            return new Invalidate(at, Tags.NONE, ONLY_ENTRY);
        }

        public boolean isOnlyEntry() {
            return flags() == ONLY_ENTRY;
        }

        /** Returns {@link #since} without flags. */
        public long stamp() {
            return since - flags();
        }

        public Invalidate withStamp(long stamp) {
            return new Invalidate(at, tags, stamp + flags());
        }

        private long flags() {
            return Math.max(0, since) & (BY_FINGERPRINT | ONLY_ENTRY);
        }

        public Delete asDelete() {
            return new Delete(at, Precondition.none(), false);
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.invalidate(this);
        }
    }

    /** Reads the first entries of a range. */
    record Range(Namespace namespace, KeyRange keys, int limit) implements Step, OnNamespace {
        public Range {
            if (limit < 1 || limit > Limits.RANGE_ENTRIES_MAX) {
                throw new InvalidValueException(
                        "limit of a range is " + limit + "; it must be between 1 and " + Limits.RANGE_ENTRIES_MAX);
            }
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.range(this);
        }
    }

    /**
     * Removes all entries of a range in one commit.
     *
     * @param quiet whether the events tell listeners of a cache to ignore the removal: JSR-107's {@code clear()} is quiet, its
     *     {@code removeAll()} is not
     * @param cachedOnly see {@link Change#cachedOnly}; the range must have all keys
     */
    record DeleteRange(Namespace namespace, KeyRange keys, boolean quiet, boolean cachedOnly)
            implements Step, Change, OnNamespace {
        public DeleteRange(Namespace namespace, KeyRange keys, boolean quiet) {
            this(namespace, keys, quiet, false);
        }

        /** Returns the removal of all entries of a cache, or of a range that has only keys of the cache. */
        public static DeleteRange ofCache(Namespace namespace, KeyRange keys, boolean quiet) {
            return new DeleteRange(namespace, keys, quiet, keys.isAll());
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.deleteRange(this);
        }
    }

    /**
     * Removes all entries with a tag in one commit.
     *
     * @param namespace to remove them from; empty for all namespaces
     * @param quiet as in {@link DeleteRange}
     * @param within if not empty, only these namespaces and {@linkplain Namespace#isPattern patterns} count as all
     */
    record DeleteTagged(
            Tag tag, Optional<Namespace> namespace, boolean quiet, boolean cachedOnly, List<Namespace> within)
            implements Step, Change {
        public DeleteTagged {
            within = List.copyOf(within);
        }

        public DeleteTagged(Tag tag, Optional<Namespace> namespace, boolean quiet, boolean cachedOnly) {
            this(tag, namespace, quiet, cachedOnly, List.of());
        }

        public DeleteTagged(Tag tag, Optional<Namespace> namespace, boolean quiet) {
            this(tag, namespace, quiet, false);
        }

        /** Returns the eviction of the tag from some caches; for an empty list, from all. */
        public DeleteTagged limitedTo(List<Namespace> caches) {
            return new DeleteTagged(tag, Optional.empty(), quiet, true, caches);
        }

        /** Returns whether a deletion without a {@link #namespace} concerns this one. */
        public boolean reaches(Namespace other) {
            return within.isEmpty() || within.stream().anyMatch(own -> own.includes(other));
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.deleteTagged(this);
        }
    }

    /**
     * Creates a namespace, or uses the existing one.
     *
     * @param settings of the namespace; if empty, an existing namespace keeps its settings
     * @param mustBeNew whether to refuse the operation if the namespace exists
     * @param evictable the operator's statement; if empty, an existing namespace keeps it
     */
    record CreateNamespace(
            Namespace namespace, Optional<NamespaceSettings> settings, boolean mustBeNew, Optional<Evictable> evictable)
            implements Change, OnNamespace {
        public CreateNamespace {
            if (evictable.equals(Optional.of(Evictable.IF_EMPTY))) {
                throw new InvalidValueException("only the opening of a cache can make it evictable 'if empty'");
            }
            evictable.ifPresent(statement -> statement.requireAllowedFor(namespace));
        }

        public CreateNamespace(Namespace namespace, Optional<NamespaceSettings> settings, boolean mustBeNew) {
            this(namespace, settings, mustBeNew, Optional.empty());
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.createNamespace(this);
        }
    }

    /**
     * Creates the namespace of a cache, or uses the existing one, and records the application's settings. An empty or unset one
     * stays as it is; a limit of 0 removes the limit. The outcome has the settings in force.
     */
    record OpenCache(Namespace namespace, Evictable evictable, Optional<Long> entriesMax, Optional<Long> bytesMax)
            implements Change, OnNamespace {
        public OpenCache {
            evictable.requireAllowedFor(namespace);
            NamespaceSettings.requireLimits(entriesMax.orElse(0L), bytesMax.orElse(0L));
        }

        /** Returns whether the operation can affect existing entries. */
        public boolean hasSettings() {
            return evictable == Evictable.YES
                    || evictable == Evictable.NO
                    || entriesMax.isPresent()
                    || bytesMax.isPresent();
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.openCache(this);
        }
    }

    /**
     * Removes a namespace with its entries. The default namespace cannot be removed.
     *
     * @param cachedOnly whether plain entries stay, and their namespace with them
     */
    record DestroyNamespace(Namespace namespace, boolean cachedOnly) implements Change, OnNamespace {
        public DestroyNamespace(Namespace namespace) {
            this(namespace, false);
        }

        public DestroyNamespace {
            if (namespace.equals(Namespace.DEFAULT)) {
                throw new InvalidValueException("the default namespace cannot be destroyed; clear it instead");
            }
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.destroyNamespace(this);
        }
    }

    /** Grants a lease. It ends when {@code ttlMillis} have passed since it was granted or last kept alive. */
    record GrantLease(long ttlMillis) implements Change {
        public GrantLease {
            Limits.requireTtl("ttl of a lease", ttlMillis);
        }

        @Override
        public boolean grows() {
            return true;
        }

        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.grantLease(this);
        }
    }

    /** Restarts the time to live of a lease. */
    record KeepLease(long leaseId) implements Change {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.keepLease(this);
        }
    }

    /** Ends a lease now and removes its entries. */
    record RevokeLease(long leaseId) implements Change {
        @Override
        public <R> R accept(Handler<R> handler) {
            return handler.revokeLease(this);
        }
    }

    /** One method for each type of operation in the log. */
    interface Handler<R> {
        R put(Put put);

        R fill(Fill fill);

        R hold(Hold hold);

        R subscribe(Subscribe subscribe);

        R invalidate(Invalidate invalidate);

        R delete(Delete delete);

        R touch(Touch touch);

        R increment(Increment increment);

        R get(Get get);

        R range(Range range);

        R deleteRange(DeleteRange deleteRange);

        R deleteTagged(DeleteTagged deleteTagged);

        R transaction(Transaction transaction);

        R createNamespace(CreateNamespace createNamespace);

        R openCache(OpenCache openCache);

        R destroyNamespace(DestroyNamespace destroyNamespace);

        R grantLease(GrantLease grantLease);

        R keepLease(KeepLease keepLease);

        R revokeLease(RevokeLease revokeLease);
    }
}
