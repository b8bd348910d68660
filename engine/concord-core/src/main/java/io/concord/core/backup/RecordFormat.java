package io.concord.core.backup;

import io.concord.core.access.RuleFormat;
import io.concord.core.format.Buffers;
import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.format.FormatLevel;
import io.concord.core.history.HistoryFormat;
import io.concord.core.model.Entry;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Limits;
import io.concord.core.model.Namespace;
import io.concord.core.wire.EntryFormat;
import io.concord.core.wire.EvictionFormat;
import io.concord.core.wire.Messages;
import io.concord.core.wire.TokenFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The binary format of a record in a backup: a u8 kind, followed by the fields of that kind:
 *
 * <pre>
 *   1 lease:       i64 id, i64 ttl ms, i64 deadline ms, author
 *   2 revocation:  selector (see {@link TokenFormat}), i64 deadline ms (2^63-1 none)
 *   3 namespace:   string name, settings
 *   4 entry:       see {@link EntryFormat}
 *   5 rule:        see {@link RuleFormat}; only from version 2 of the file on
 *   6 policies:    u16 count, stored policies (see {@link HistoryFormat}); only from version 3 of the file on
 *   7 change:      see {@link HistoryFormat}; only from version 3 of the file on
 *   8 cache:       like 3, then its settings for eviction (see {@link EvictionFormat}); only from version 4 of the file on
 *   9 aging cache: like 8, then i64 maximum age ms; only from version 5 of the file on
 * 255 end:         totals, see {@link BackupTotals}
 * </pre>
 *
 * <p>Each record follows an i32 with its length. A part of a restore is a sequence of such records, copied unchanged from the
 * file.
 */
public final class RecordFormat {
    static final String FORMAT = "backup";
    static final int END = 255;

    /** Size limit of a record in bytes: an entry with the largest possible value, and room for its other fields. */
    public static final int RECORD_BYTES_MAX = Limits.VALUE_BYTES_CEILING + 64 * 1024;

    /** Approximate size of one part of a restore in bytes: small enough that applying it does not delay other writes. */
    public static final int PART_BYTES_TYPICAL = 256 * 1024;

    /** Limit for deadlines, higher than the latest time plus the longest time to live. */
    private static final long DEADLINE_MILLIS_MAX = 4 * Limits.TIME_MILLIS_MAX;

    private static final int LEASE = 1;
    private static final int REVOCATION = 2;
    private static final int SPACE = 3;
    private static final int STORED = 4;
    private static final int RULE = 5;
    private static final int POLICIES = 6;
    private static final int KEPT = 7;
    private static final int CACHE = 8;
    private static final int AGING_CACHE = 9;

    private RecordFormat() {}

    public static byte[] encode(BackupRecord record) {
        return record.accept(new Writer()).toByteArray();
    }

    /**
     * Decodes one record.
     *
     * @throws FormatException if the bytes are not exactly one record, or contain an invalid value
     */
    public static BackupRecord decode(byte[] bytes) {
        return decode(new ByteReader(FORMAT, bytes));
    }

    /** Decodes the remaining bytes of a buffer as one record; the position of the buffer does not change. */
    public static BackupRecord decode(ByteBuffer bytes) {
        return decode(Buffers.remaining(bytes));
    }

    /**
     * Decodes the records in one part of a restore.
     *
     * @throws FormatException if the part contains no record or anything else
     */
    public static List<BackupRecord> decodePart(byte[] bytes) {
        var records = new ArrayList<BackupRecord>();
        int at = 0;
        while (at < bytes.length) {
            var length =
                    new ByteReader(FORMAT, bytes, at, bytes.length - at).bytes().remaining();
            at += Integer.BYTES;
            records.add(decode(new ByteReader(FORMAT, bytes, at, length)));
            at += length;
        }
        if (records.isEmpty()) {
            throw new FormatException("backup has a part without records");
        }
        return records;
    }

    private static BackupRecord decode(ByteReader in) {
        return Messages.read(in, RecordFormat::read, "backup holds an invalid value");
    }

    private static BackupRecord read(ByteReader in) {
        int kind = in.u8();
        return switch (kind) {
            case LEASE ->
                new BackupRecord.SavedLease(
                        in.i64(),
                        Limits.requireTtl("ttl of a lease", in.i64()),
                        requireLeaseDeadline(in.i64()),
                        EntryFormat.readAuthor(in));
            case REVOCATION -> new BackupRecord.Revocation(TokenFormat.readSelector(in), requireDeadline(in.i64()));
            case SPACE -> new BackupRecord.Space(new Namespace(in.string()), EntryFormat.readSettings(in));
            case CACHE, AGING_CACHE ->
                new BackupRecord.Space(
                        new Namespace(in.string()),
                        EntryFormat.readSettings(in),
                        EvictionFormat.read(in)
                                .withMaxAge(kind == CACHE ? 0 : Limits.requireTtl("maximum age", in.i64())));
            case RULE -> new BackupRecord.Rule(RuleFormat.read(in));
            case POLICIES -> new BackupRecord.Policies(in.list(HistoryFormat::readStoredPolicy));
            case KEPT -> new BackupRecord.Kept(HistoryFormat.readChange(in));
            case STORED -> stored(EntryFormat.read(in));
            default -> throw FormatException.unknownTag(FORMAT, kind);
        };
    }

    private static BackupRecord.Stored stored(Entry entry) {
        requireDeadline(entry.lifetime().deadlineMillis());
        return new BackupRecord.Stored(entry);
    }

    private static long requireLeaseDeadline(long deadlineMillis) {
        if (deadlineMillis == Lifetime.NEVER) {
            throw new FormatException("backup has a lease without a deadline");
        }
        return requireDeadline(deadlineMillis);
    }

    /** Returns the deadline if there is none, or if it cannot overflow when it is converted to the time of another cluster. */
    private static long requireDeadline(long deadlineMillis) {
        if (deadlineMillis != Lifetime.NEVER && (deadlineMillis < 0 || deadlineMillis > DEADLINE_MILLIS_MAX)) {
            throw new FormatException("backup has an invalid deadline: " + deadlineMillis);
        }
        return deadlineMillis;
    }

    private static final class Writer implements BackupRecord.Handler<ByteWriter> {
        @Override
        public ByteWriter lease(BackupRecord.SavedLease lease) {
            var out = new ByteWriter().u8(LEASE).i64(lease.id()).i64(lease.ttlMillis());
            return EntryFormat.writeAuthor(out.i64(lease.deadlineMillis()), lease.owner());
        }

        @Override
        public ByteWriter revocation(BackupRecord.Revocation revocation) {
            return TokenFormat.writeSelector(new ByteWriter().u8(REVOCATION), revocation.tokens())
                    .i64(revocation.deadlineMillis());
        }

        @Override
        public ByteWriter rule(BackupRecord.Rule rule) {
            return RuleFormat.write(new ByteWriter().u8(RULE), rule.rule());
        }

        @Override
        public ByteWriter policies(BackupRecord.Policies policies) {
            return new ByteWriter().u8(POLICIES).list(policies.all(), HistoryFormat::write);
        }

        @Override
        public ByteWriter kept(BackupRecord.Kept kept) {
            return HistoryFormat.write(new ByteWriter().u8(KEPT), kept.change());
        }

        @Override
        public ByteWriter space(BackupRecord.Space space) {
            boolean isCache = space.level() >= FormatLevel.CACHES;
            long maxAge = space.eviction().maxAgeMillis();
            int cache = maxAge == 0 ? CACHE : AGING_CACHE;
            var out = new ByteWriter()
                    .u8(isCache ? cache : SPACE)
                    .string(space.namespace().name());
            EntryFormat.writeSettings(out, space.settings());
            if (isCache) {
                EvictionFormat.write(out, space.eviction());
            }
            return maxAge == 0 ? out : out.i64(maxAge);
        }

        @Override
        public ByteWriter stored(BackupRecord.Stored stored) {
            return EntryFormat.write(EntryFormat.writerFor(stored.entry()).u8(STORED), stored.entry());
        }
    }
}
