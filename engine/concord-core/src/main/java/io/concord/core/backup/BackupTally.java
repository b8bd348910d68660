package io.concord.core.backup;

import io.concord.core.access.Rule;
import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.wire.EntryFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The progress through a backup: the totals so far, and the position that the next record must come after. It is used for
 * writing, checking and restoring. Immutable.
 *
 * @param lastLease the id of the last lease; 0 before the first
 * @param lastRule the name of the last rule; null before the first
 * @param space the namespace whose entries are being read or written; null before the first
 * @param lastKey the key of its last entry; null before the first
 */
public record BackupTally(
        BackupTotals totals,
        long lastLease,
        @Nullable String lastRule,
        @Nullable Namespace space,
        @Nullable Key lastKey) {
    public static final BackupTally NOTHING = new BackupTally(BackupTotals.NONE, 0, null, null, null);

    /**
     * Returns the progress after one more record.
     *
     * @throws FormatException if the record is not allowed at this position
     */
    public BackupTally with(BackupRecord record) {
        return record.accept(new Counting(this));
    }

    /** Writes the totals, i64 last lease, string last rule if there are rules, optional string namespace, optional string key. */
    public ByteWriter write(ByteWriter out) {
        if (totals.hasRules()) {
            totals.write(out)
                    .i64(lastLease)
                    .string(Objects.requireNonNull(lastRule, "a backup with rules has a last rule"));
        } else {
            totals.writeWithoutRules(out).i64(lastLease);
        }
        out.bool(space != null);
        if (space != null) {
            EntryFormat.writeNamespace(out, space);
        }
        return EntryFormat.writeOptionalKey(out, lastKey);
    }

    /**
     * Reads what {@link #write} wrote.
     *
     * @param rules whether the totals include rules
     */
    public static BackupTally read(ByteReader in, boolean rules) {
        return new BackupTally(
                rules ? BackupTotals.readWithRules(in) : BackupTotals.readWithoutRules(in),
                in.i64(),
                rules ? Rule.requireName(in.string()) : null,
                in.bool() ? EntryFormat.readNamespace(in) : null,
                EntryFormat.readOptionalKey(in));
    }

    private record Counting(BackupTally before) implements BackupRecord.Handler<BackupTally> {
        @Override
        public BackupTally lease(BackupRecord.SavedLease lease) {
            var totals = before.totals;
            require(
                    before.space == null && totals.revocations() == 0 && !totals.hasRules(),
                    "a lease after a revocation, rule or namespace");
            require(lease.id() > before.lastLease, "the lease " + lease.id() + " out of order");
            return new BackupTally(totals.plusLease(), lease.id(), null, null, null);
        }

        @Override
        public BackupTally revocation(BackupRecord.Revocation revocation) {
            require(before.space == null && !before.totals.hasRules(), "a revocation after a rule or namespace");
            return new BackupTally(before.totals.plusRevocation(), before.lastLease, null, null, null);
        }

        @Override
        public BackupTally rule(BackupRecord.Rule rule) {
            var name = rule.rule().name();
            require(before.space == null, "a rule after a namespace");
            require(
                    before.lastRule == null || before.lastRule.compareTo(name) < 0,
                    "the rule '" + name + "' out of order");
            return new BackupTally(before.totals.plusRule(), before.lastLease, name, null, null);
        }

        @Override
        public BackupTally policies(BackupRecord.Policies policies) {
            return history();
        }

        @Override
        public BackupTally kept(BackupRecord.Kept kept) {
            return history();
        }

        /** The totals leave the history out. It comes before the entries, so it is complete if they are. */
        private BackupTally history() {
            require(before.space == null, "history after a namespace");
            return before;
        }

        @Override
        public BackupTally space(BackupRecord.Space next) {
            require(
                    before.space == null || before.space.compareTo(next.namespace()) < 0,
                    "the namespace '" + next.namespace() + "' out of order");
            return new BackupTally(before.totals.plus(next), before.lastLease, before.lastRule, next.namespace(), null);
        }

        @Override
        public BackupTally stored(BackupRecord.Stored stored) {
            var entry = stored.entry();
            require(before.space != null, "an entry before any namespace");
            if (before.lastKey != null && before.lastKey.compareTo(entry.key()) >= 0) {
                throw violated("the key '" + entry.key() + "' out of order");
            }
            return new BackupTally(
                    before.totals.plus(entry), before.lastLease, before.lastRule, before.space, entry.key());
        }
    }

    /** @throws FormatException if the backup violates a rule */
    static void require(boolean holds, String violation) {
        if (!holds) {
            throw violated(violation);
        }
    }

    /** For checks of each record, which must not build their message unless they fail. */
    static FormatException violated(String violation) {
        return new FormatException("backup has " + violation);
    }
}
