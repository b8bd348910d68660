package io.concord.core.operation;

import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.wire.EntryFormat;
import java.util.List;

/**
 * The binary format of the outcomes of data operations: a u8 tag, the i64 revision, and the fields of the type. As in {@link
 * DataFormat}, the log and batches have different tags:
 *
 * <pre>
 * log batch
 *  1   16   written:              i64 create revision, i64 version, optional previous entry
 *  2   17   deleted:              bool existed, optional previous entry
 *  3   18   touched:              bool existed
 *  4   20   incremented:          i64 create revision, i64 version, i64 value
 *  5    1   found:                optional entry
 *  6    3   listed:               count (i32 in the log, u16 in a batch), entries, bool more
 *  7   21   range deleted:        i64 count
 *  8        executed:             bool succeeded, u16 count, outcomes
 *  9   22   namespace ready:      bool created, settings
 * 10   23   namespace destroyed:  bool existed, i64 count
 * 11   24   lease alive:          i64 id, i64 ttl ms
 * 12   26   lease revoked:        i64 count
 * 60   32   held:                 see {@link LoanFormat}
 * 61   39   subscribed:           i64 subscriber
 * 62   40   stamped:              bool existed, i64 stamp, bool unchanged
 * </pre>
 */
public final class DataOutcomeFormat {
    private static final String OUTCOME = "outcome";
    private static final int NONE = -1;

    /** A type of outcome with its tags. */
    private enum Type {
        WRITTEN(1, 16),
        DELETED(2, 17),
        TOUCHED(3, 18),
        INCREMENTED(4, 20),
        FOUND(5, 1),
        LISTED(6, 3),
        RANGE_DELETED(7, 21),
        EXECUTED(8, NONE),
        NAMESPACE_READY(9, 22),
        NAMESPACE_DESTROYED(10, 23),
        LEASE_ALIVE(11, 24),
        LEASE_REVOKED(12, 26),
        HELD(60, 32),
        SUBSCRIBED(61, 39),
        STAMPED(62, 40);

        private static final List<Type> ALL = List.of(values());

        private final int inLog;
        private final int inBatch;

        Type(int inLog, int inBatch) {
            this.inLog = inLog;
            this.inBatch = inBatch;
        }

        int tag(boolean batch) {
            return batch ? inBatch : inLog;
        }

        static Type withTag(int tag, boolean batch) {
            for (var type : ALL) {
                if (type.tag(batch) == tag) {
                    return type;
                }
            }
            throw FormatException.unknownTag(batch ? "batch outcome" : OUTCOME, tag);
        }
    }

    private DataOutcomeFormat() {}

    /** Writes an outcome as the log has it. */
    public static ByteWriter write(ByteWriter out, DataOutcome outcome) {
        return outcome.accept(new Writer(out, false));
    }

    /** Writes an outcome as a batch has it. */
    public static ByteWriter writeInBatch(ByteWriter out, DataOutcome outcome) {
        return outcome.accept(new Writer(out, true));
    }

    /**
     * Reads an outcome of the log.
     *
     * @throws FormatException if the log has no outcome of a data operation with this tag
     */
    public static DataOutcome read(int tag, ByteReader in) {
        return read(tag, in, false);
    }

    /**
     * Reads an outcome of a batch.
     *
     * @throws FormatException if a batch has no outcome of a data operation with this tag
     */
    public static DataOutcome readInBatch(int tag, ByteReader in) {
        return read(tag, in, true);
    }

    private static DataOutcome read(int tag, ByteReader in, boolean batch) {
        return switch (Type.withTag(tag, batch)) {
            case WRITTEN -> new DataOutcome.Written(in.i64(), in.i64(), in.i64(), EntryFormat.readOptionalEntry(in));
            case DELETED -> new DataOutcome.Deleted(in.i64(), in.bool(), EntryFormat.readOptionalEntry(in));
            case TOUCHED -> new DataOutcome.Touched(in.i64(), in.bool());
            case INCREMENTED -> new DataOutcome.Incremented(in.i64(), in.i64(), in.i64(), in.i64());
            case FOUND -> new DataOutcome.Found(in.i64(), EntryFormat.readOptionalEntry(in));
            case LISTED ->
                new DataOutcome.Listed(
                        in.i64(), in.list(batch ? in.u16() : count(in.i32()), EntryFormat::read), in.bool());
            case RANGE_DELETED -> new DataOutcome.RangeDeleted(in.i64(), in.i64());
            case EXECUTED -> new DataOutcome.Executed(in.i64(), in.bool(), in.list(DataOutcomeFormat::readOfStep));
            case NAMESPACE_READY -> new DataOutcome.NamespaceReady(in.i64(), in.bool(), EntryFormat.readSettings(in));
            case NAMESPACE_DESTROYED -> new DataOutcome.NamespaceDestroyed(in.i64(), in.bool(), in.i64());
            case HELD ->
                new DataOutcome.Held(
                        in.i64(), in.i64(), in.i64(), in.list(ByteReader::i64), LoanFormat.readRecalls(in));
            case SUBSCRIBED -> new DataOutcome.Subscribed(in.i64(), in.i64());
            case STAMPED -> new DataOutcome.Stamped(in.i64(), in.bool(), in.i64(), in.bool());
            case LEASE_ALIVE -> new DataOutcome.LeaseAlive(in.i64(), in.i64(), in.i64());
            case LEASE_REVOKED -> new DataOutcome.LeaseRevoked(in.i64(), in.i64());
        };
    }

    private static int count(int read) {
        if (read < 0) {
            throw new FormatException("outcome has a list with a negative length: " + read + " entries");
        }
        return read;
    }

    private static DataOutcome readOfStep(ByteReader in) {
        int tag = in.u8();
        if (tag == Type.EXECUTED.inLog) {
            throw FormatException.nestedTag(OUTCOME, tag);
        }
        return read(tag, in);
    }

    private record Writer(ByteWriter out, boolean batch) implements DataOutcome.Handler<ByteWriter> {
        private ByteWriter head(Type type, DataOutcome outcome) {
            return out.u8(type.tag(batch)).i64(outcome.revision());
        }

        @Override
        public ByteWriter written(DataOutcome.Written written) {
            head(Type.WRITTEN, written).i64(written.createRevision()).i64(written.version());
            return EntryFormat.writeOptionalEntry(out, written.previous());
        }

        @Override
        public ByteWriter held(DataOutcome.Held held) {
            head(Type.HELD, held).i64(held.holder()).i64(held.termMillis()).list(held.lentMillis(), ByteWriter::i64);
            return LoanFormat.write(out, held.recalls());
        }

        @Override
        public ByteWriter subscribed(DataOutcome.Subscribed subscribed) {
            return head(Type.SUBSCRIBED, subscribed).i64(subscribed.subscriber());
        }

        @Override
        public ByteWriter stamped(DataOutcome.Stamped stamped) {
            return head(Type.STAMPED, stamped)
                    .bool(stamped.existed())
                    .i64(stamped.stamp())
                    .bool(stamped.unchanged());
        }

        @Override
        public ByteWriter deleted(DataOutcome.Deleted deleted) {
            head(Type.DELETED, deleted).bool(deleted.existed());
            return EntryFormat.writeOptionalEntry(out, deleted.previous());
        }

        @Override
        public ByteWriter touched(DataOutcome.Touched touched) {
            return head(Type.TOUCHED, touched).bool(touched.existed());
        }

        @Override
        public ByteWriter incremented(DataOutcome.Incremented incremented) {
            return head(Type.INCREMENTED, incremented)
                    .i64(incremented.createRevision())
                    .i64(incremented.version())
                    .i64(incremented.value());
        }

        @Override
        public ByteWriter found(DataOutcome.Found found) {
            return EntryFormat.writeOptionalEntry(head(Type.FOUND, found), found.entry());
        }

        @Override
        public ByteWriter listed(DataOutcome.Listed listed) {
            var head = head(Type.LISTED, listed);
            int count = listed.entries().size();
            var entries = batch ? head.u16(count) : head.i32(count);
            listed.entries().forEach(entry -> EntryFormat.write(entries, entry));
            return entries.bool(listed.more());
        }

        @Override
        public ByteWriter rangeDeleted(DataOutcome.RangeDeleted deleted) {
            return head(Type.RANGE_DELETED, deleted).i64(deleted.count());
        }

        @Override
        public ByteWriter executed(DataOutcome.Executed executed) {
            head(Type.EXECUTED, executed)
                    .bool(executed.succeeded())
                    .u16(executed.outcomes().size());
            executed.outcomes().forEach(outcome -> outcome.accept(this));
            return out;
        }

        @Override
        public ByteWriter namespaceReady(DataOutcome.NamespaceReady ready) {
            return EntryFormat.writeSettings(head(Type.NAMESPACE_READY, ready).bool(ready.created()), ready.settings());
        }

        @Override
        public ByteWriter namespaceDestroyed(DataOutcome.NamespaceDestroyed destroyed) {
            return head(Type.NAMESPACE_DESTROYED, destroyed)
                    .bool(destroyed.existed())
                    .i64(destroyed.count());
        }

        @Override
        public ByteWriter leaseAlive(DataOutcome.LeaseAlive alive) {
            return head(Type.LEASE_ALIVE, alive).i64(alive.leaseId()).i64(alive.ttlMillis());
        }

        @Override
        public ByteWriter leaseRevoked(DataOutcome.LeaseRevoked revoked) {
            return head(Type.LEASE_REVOKED, revoked).i64(revoked.count());
        }
    }
}
