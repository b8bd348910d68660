package io.concord.core.command;

import io.concord.core.backup.BackupTotals;
import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.DataOutcomeFormat;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import io.concord.core.token.TokenRecordFormat;
import java.util.List;

/**
 * The binary format of an outcome in a reply or a snapshot. The version of the reply or snapshot covers it. An outcome is a u8
 * tag, the i64 revision, and the fields of its type. {@link DataOutcomeFormat} describes the outcomes of data operations. The
 * others are:
 *
 * <pre>
 * 13 ticked:               bool more
 * 14 batched:              u16 count, then for each write its reply without the version, see {@link ReplyCodec}
 * 15 tokens revoked:       i64 revocation id
 * 16 revocation lifted:    bool existed
 * 17 rule put:             i64 rules revision, bool created
 * 18 rule deleted:         i64 rules revision, bool existed
 * 20 token recorded:       string id, string key id, i64 created ms, i64 expires ms
 * 21 signing key added:    string id
 * 22 signing key removed:  bool existed
 * 30 restore under way:    i64 restore id, i64 sequence
 * 31 restored:             totals of a backup without rules (see {@link BackupTotals}), i64 entries
 * 32 restore aborted:      bool existed
 * 33 restored with rules:  totals of a backup with rules, i64 entries, i32 rules left out
 * 39 tokens restored:      i32 valid, i32 ended
 * 40 history changed:      bool existed, i64 dropped
 * 41 edited:               i32 each: created, updated, deleted, unchanged
 * 64 and above:            refusals, see {@link RefusalFormat}
 * </pre>
 */
public final class OutcomeFormat {
    private static final int TICKED = 13;
    private static final int BATCHED = 14;
    private static final int TOKENS_REVOKED = 15;
    private static final int REVOCATION_LIFTED = 16;
    private static final int RULE_PUT = 17;
    private static final int RULE_DELETED = 18;
    private static final int TOKEN_RECORDED = 20;
    private static final int SIGNING_KEY_ADDED = 21;
    private static final int SIGNING_KEY_REMOVED = 22;
    private static final int RESTORE_UNDER_WAY = 30;
    private static final int RESTORED = 31;
    private static final int RESTORE_ABORTED = 32;
    private static final int RESTORED_WITH_RULES = 33;
    private static final int TOKENS_RESTORED = 39;
    private static final int HISTORY_CHANGED = 40;
    private static final int EDITED = 41;

    private OutcomeFormat() {}

    public static ByteWriter write(ByteWriter out, Outcome outcome) {
        if (outcome instanceof DataOutcome data) {
            return DataOutcomeFormat.write(out, data);
        }
        if (outcome instanceof Refusal refusal) {
            return RefusalFormat.write(out, refusal);
        }
        if (outcome instanceof Ticked ticked) {
            return out.u8(TICKED).i64(ticked.revision()).bool(ticked.more());
        }
        if (outcome instanceof Edited edited) {
            out.u8(EDITED).i64(edited.revision()).i32(edited.created()).i32(edited.updated());
            return out.i32(edited.deleted()).i32(edited.unchanged());
        }
        if (outcome instanceof Batched batched) {
            return out.u8(BATCHED).i64(batched.revision()).list(batched.replies(), ReplyCodec::write);
        }
        return ((AdministrationOutcome) outcome).accept(new Writer(out));
    }

    /**
     * Reads an outcome.
     *
     * @throws FormatException if the next bytes are not an outcome
     */
    public static Outcome read(ByteReader in) {
        int tag = in.u8();
        return tag == BATCHED ? new Batched(in.i64(), readReplies(in)) : readOne(tag, in);
    }

    private static List<Reply> readReplies(ByteReader in) {
        return in.list(from -> ReplyCodec.readAfter(readOne(from.u8(), from), from));
    }

    private static Outcome readOne(int tag, ByteReader in) {
        return switch (tag) {
            case TICKED -> new Ticked(in.i64(), in.bool());
            case BATCHED -> throw FormatException.nestedTag("outcome", tag);
            case TOKENS_REVOKED -> new AdministrationOutcome.TokensRevoked(in.i64(), in.i64());
            case REVOCATION_LIFTED -> new AdministrationOutcome.RevocationLifted(in.i64(), in.bool());
            case RULE_PUT -> new AdministrationOutcome.RulePut(in.i64(), in.i64(), in.bool());
            case RULE_DELETED -> new AdministrationOutcome.RuleDeleted(in.i64(), in.i64(), in.bool());
            case TOKEN_RECORDED ->
                new AdministrationOutcome.TokenRecorded(
                        in.i64(), TokenRecordFormat.readId(in), TokenRecordFormat.readId(in), in.i64(), in.i64());
            case SIGNING_KEY_ADDED -> new AdministrationOutcome.SigningKeyAdded(in.i64(), TokenRecordFormat.readId(in));
            case SIGNING_KEY_REMOVED -> new AdministrationOutcome.SigningKeyRemoved(in.i64(), in.bool());
            case RESTORE_UNDER_WAY -> new AdministrationOutcome.RestoreUnderWay(in.i64(), in.i64(), in.i64());
            case RESTORED ->
                new AdministrationOutcome.Restored(in.i64(), BackupTotals.readWithoutRules(in), in.i64(), 0);
            case TOKENS_RESTORED -> new AdministrationOutcome.TokensRestored(in.i64(), in.i32(), in.i32());
            case RESTORE_ABORTED -> new AdministrationOutcome.RestoreAborted(in.i64(), in.bool());
            case RESTORED_WITH_RULES ->
                new AdministrationOutcome.Restored(in.i64(), BackupTotals.readWithRules(in), in.i64(), in.i32());
            case HISTORY_CHANGED -> new AdministrationOutcome.HistoryChanged(in.i64(), in.bool(), in.i64());
            case EDITED -> new Edited(in.i64(), in.i32(), in.i32(), in.i32(), in.i32());
            default -> tag < RefusalFormat.FIRST ? DataOutcomeFormat.read(tag, in) : RefusalFormat.read(tag, in);
        };
    }

    private record Writer(ByteWriter out) implements AdministrationOutcome.Handler<ByteWriter> {
        private ByteWriter head(int tag, AdministrationOutcome outcome) {
            return out.u8(tag).i64(outcome.revision());
        }

        @Override
        public ByteWriter tokensRevoked(AdministrationOutcome.TokensRevoked revoked) {
            return head(TOKENS_REVOKED, revoked).i64(revoked.revocationId());
        }

        @Override
        public ByteWriter revocationLifted(AdministrationOutcome.RevocationLifted lifted) {
            return head(REVOCATION_LIFTED, lifted).bool(lifted.existed());
        }

        @Override
        public ByteWriter rulePut(AdministrationOutcome.RulePut put) {
            return head(RULE_PUT, put).i64(put.rulesRevision()).bool(put.created());
        }

        @Override
        public ByteWriter ruleDeleted(AdministrationOutcome.RuleDeleted deleted) {
            return head(RULE_DELETED, deleted).i64(deleted.rulesRevision()).bool(deleted.existed());
        }

        @Override
        public ByteWriter tokenRecorded(AdministrationOutcome.TokenRecorded recorded) {
            return head(TOKEN_RECORDED, recorded)
                    .string(recorded.id().text())
                    .string(recorded.key().text())
                    .i64(recorded.createdMillis())
                    .i64(recorded.expiresMillis());
        }

        @Override
        public ByteWriter signingKeyAdded(AdministrationOutcome.SigningKeyAdded added) {
            return head(SIGNING_KEY_ADDED, added).string(added.id().text());
        }

        @Override
        public ByteWriter signingKeyRemoved(AdministrationOutcome.SigningKeyRemoved removed) {
            return head(SIGNING_KEY_REMOVED, removed).bool(removed.existed());
        }

        @Override
        public ByteWriter tokensRestored(AdministrationOutcome.TokensRestored restored) {
            return head(TOKENS_RESTORED, restored).i32(restored.valid()).i32(restored.ended());
        }

        @Override
        public ByteWriter restoreUnderWay(AdministrationOutcome.RestoreUnderWay underWay) {
            return head(RESTORE_UNDER_WAY, underWay).i64(underWay.restoreId()).i64(underWay.sequence());
        }

        @Override
        public ByteWriter restored(AdministrationOutcome.Restored restored) {
            var totals = restored.totals();
            if (!totals.hasRules()) {
                return totals.writeWithoutRules(head(RESTORED, restored)).i64(restored.entries());
            }
            return totals.write(head(RESTORED_WITH_RULES, restored))
                    .i64(restored.entries())
                    .i32(restored.rulesLeftOut());
        }

        @Override
        public ByteWriter historyChanged(AdministrationOutcome.HistoryChanged changed) {
            return head(HISTORY_CHANGED, changed).bool(changed.existed()).i64(changed.dropped());
        }

        @Override
        public ByteWriter restoreAborted(AdministrationOutcome.RestoreAborted aborted) {
            return head(RESTORE_ABORTED, aborted).bool(aborted.existed());
        }
    }
}
