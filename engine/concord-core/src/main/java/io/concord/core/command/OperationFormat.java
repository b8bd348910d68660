package io.concord.core.command;

import io.concord.core.access.RuleFormat;
import io.concord.core.backup.BackupRecord;
import io.concord.core.backup.BackupTotals;
import io.concord.core.backup.RecordFormat;
import io.concord.core.backup.SavedTokens;
import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.history.HistoryFormat;
import io.concord.core.operation.DataFormat;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Operation;
import io.concord.core.token.TokenRecordFormat;
import io.concord.core.wire.EntryFormat;
import io.concord.core.wire.PreconditionFormat;
import io.concord.core.wire.TokenFormat;
import java.util.List;

/**
 * The binary format of an operation in the log: a u8 tag, followed by the fields of the operation. {@link DataFormat} describes
 * the data operations. The administrative operations are:
 *
 * <pre>
 * 14 revoke tokens:      selector (see {@link TokenFormat}), i64 until ms (0 forever)
 * 15 lift revocation:    i64 id
 * 18 put rule:           precondition, rule (see {@link RuleFormat})
 * 19 delete rule:        precondition, string name
 * 20 record token:       string id, bearer (see {@link TokenRecordFormat}), i64 lifetime s
 * 21 revoke own token:   string id
 * 22 add signing key:    string id, string public key, string sealed key, optional string id of the key that it replaces
 * 23 remove signing key: string id
 * 30 begin restore:      i64 revision, i64 time ms, bool force
 * 31 restore part:       i64 restore id, i64 sequence, i32 count, records as in a backup (see {@link RecordFormat})
 * 32 finish restore:     i64 restore id, totals of a backup without rules (see {@link BackupTotals})
 * 33 abort restore:      i64 restore id
 * 34 finish with rules:  i64 restore id, totals of a backup with rules
 * 35 finish, no caches:  i64 restore id, totals with the number of rules, which may be 0
 * 40 put history policy: policy (see {@link HistoryFormat})
 * 41 delete that policy: scope
 * 42 purge history:      name
 * 44 set maximum age:    string namespace, i64 ms (0 none)
 * 47 restore tokens:     bytes (see {@link SavedTokens})
 * 50 and above:          see {@link EditFormat}
 * </pre>
 *
 * <p>Each operation has exactly one encoding. It must never change, because the {@link Fingerprint} of a request is computed from
 * it.
 */
public final class OperationFormat {
    private static final int BEGIN_RESTORE = 30;
    private static final int RESTORE_PART = 31;
    private static final int FINISH_RESTORE = 32;
    private static final int ABORT_RESTORE = 33;
    private static final int FINISH_RESTORE_WITH_RULES = 34;
    private static final int FINISH_RESTORE_WITHOUT_CACHES = 35;
    private static final int REVOKE_TOKENS = 14;
    private static final int LIFT_REVOCATION = 15;
    private static final int PUT_RULE = 18;
    private static final int DELETE_RULE = 19;
    private static final int RECORD_TOKEN = 20;
    private static final int REVOKE_ISSUED_TOKEN = 21;
    private static final int ADD_SIGNING_KEY = 22;
    private static final int REMOVE_SIGNING_KEY = 23;
    private static final int PUT_HISTORY_POLICY = 40;
    private static final int DELETE_HISTORY_POLICY = 41;
    private static final int PURGE_HISTORY = 42;
    private static final int SET_MAX_AGE = 44;
    private static final int RESTORE_TOKENS = 47;

    private OperationFormat() {}

    public static ByteWriter write(ByteWriter out, Operation operation) {
        if (operation instanceof Edit edit) {
            return edit.accept(new EditFormat(out));
        }
        return operation instanceof DataOperation data
                ? DataFormat.write(out, data)
                : ((Administration) operation).accept(new Writer(out));
    }

    /**
     * Reads an operation.
     *
     * @throws FormatException if the next bytes are not an operation
     * @throws io.concord.core.model.InvalidValueException if the operation contains an invalid value
     */
    public static Operation read(ByteReader in) {
        int tag = in.u8();
        return switch (tag) {
            case REVOKE_TOKENS -> new Administration.RevokeTokens(TokenFormat.readSelector(in), in.i64());
            case LIFT_REVOCATION -> new Administration.LiftRevocation(in.i64());
            case PUT_RULE -> readPutRule(in);
            case DELETE_RULE -> readDeleteRule(in);
            case RECORD_TOKEN ->
                new Administration.RecordToken(
                        TokenRecordFormat.readId(in), TokenRecordFormat.readBearer(in), in.i64());
            case REVOKE_ISSUED_TOKEN -> new Administration.RevokeIssuedToken(TokenRecordFormat.readId(in));
            case ADD_SIGNING_KEY ->
                new Administration.AddSigningKey(
                        TokenRecordFormat.readId(in),
                        in.string(),
                        in.string(),
                        EntryFormat.readOptional(in, TokenRecordFormat::readId));
            case REMOVE_SIGNING_KEY -> new Administration.RemoveSigningKey(TokenRecordFormat.readId(in));
            case BEGIN_RESTORE -> new Administration.BeginRestore(in.i64(), in.i64(), in.bool());
            case RESTORE_PART -> new Administration.RestorePart(in.i64(), in.i64(), readRecords(in));
            case FINISH_RESTORE -> new Administration.FinishRestore(in.i64(), BackupTotals.readWithoutRules(in));
            case FINISH_RESTORE_WITH_RULES ->
                new Administration.FinishRestore(in.i64(), BackupTotals.readWithRules(in));
            case FINISH_RESTORE_WITHOUT_CACHES ->
                new Administration.FinishRestore(in.i64(), BackupTotals.read(in), false);
            case RESTORE_TOKENS -> new Administration.RestoreTokens(SavedTokens.decode(in.byteArray()));
            case ABORT_RESTORE -> new Administration.AbortRestore(in.i64());
            case PUT_HISTORY_POLICY -> new Administration.PutHistoryPolicy(HistoryFormat.readPolicy(in));
            case DELETE_HISTORY_POLICY -> new Administration.DeleteHistoryPolicy(HistoryFormat.readScope(in));
            case PURGE_HISTORY -> new Administration.PurgeHistory(EntryFormat.readName(in));
            case SET_MAX_AGE -> new Administration.SetMaxAge(EntryFormat.readNamespace(in), in.i64());
            default -> tag >= EditFormat.FIRST ? EditFormat.read(tag, in) : DataFormat.read(tag, in);
        };
    }

    private static Administration.PutRule readPutRule(ByteReader in) {
        var precondition = PreconditionFormat.read(in);
        return new Administration.PutRule(RuleFormat.read(in), precondition);
    }

    private static Administration.DeleteRule readDeleteRule(ByteReader in) {
        var precondition = PreconditionFormat.read(in);
        return new Administration.DeleteRule(in.string(), precondition);
    }

    private static List<BackupRecord> readRecords(ByteReader in) {
        return in.list(in.i32(), from -> RecordFormat.decode(from.bytes()));
    }

    private record Writer(ByteWriter out) implements Administration.Handler<ByteWriter> {
        @Override
        public ByteWriter revokeTokens(Administration.RevokeTokens revoke) {
            return TokenFormat.writeSelector(out.u8(REVOKE_TOKENS), revoke.tokens())
                    .i64(revoke.untilMillis());
        }

        @Override
        public ByteWriter liftRevocation(Administration.LiftRevocation lift) {
            return out.u8(LIFT_REVOCATION).i64(lift.revocationId());
        }

        @Override
        public ByteWriter putRule(Administration.PutRule put) {
            PreconditionFormat.write(out.u8(PUT_RULE), put.precondition());
            return RuleFormat.write(out, put.rule());
        }

        @Override
        public ByteWriter deleteRule(Administration.DeleteRule delete) {
            PreconditionFormat.write(out.u8(DELETE_RULE), delete.precondition());
            return out.string(delete.name());
        }

        @Override
        public ByteWriter recordToken(Administration.RecordToken record) {
            out.u8(RECORD_TOKEN).string(record.id().text());
            return TokenRecordFormat.writeBearer(out, record.bearer()).i64(record.lifetimeSeconds());
        }

        @Override
        public ByteWriter revokeIssuedToken(Administration.RevokeIssuedToken revoke) {
            return out.u8(REVOKE_ISSUED_TOKEN).string(revoke.id().text());
        }

        @Override
        public ByteWriter addSigningKey(Administration.AddSigningKey add) {
            out.u8(ADD_SIGNING_KEY)
                    .string(add.id().text())
                    .string(add.publicKey())
                    .string(add.sealedKey());
            return EntryFormat.writeOptional(out, add.replacing(), TokenRecordFormat::writeId);
        }

        @Override
        public ByteWriter removeSigningKey(Administration.RemoveSigningKey remove) {
            return out.u8(REMOVE_SIGNING_KEY).string(remove.id().text());
        }

        @Override
        public ByteWriter beginRestore(Administration.BeginRestore begin) {
            return out.u8(BEGIN_RESTORE)
                    .i64(begin.revision())
                    .i64(begin.timeMillis())
                    .bool(begin.force());
        }

        @Override
        public ByteWriter restorePart(Administration.RestorePart part) {
            out.u8(RESTORE_PART).i64(part.restoreId()).i64(part.sequence());
            out.i32(part.records().size());
            part.records().forEach(record -> out.bytes(RecordFormat.encode(record)));
            return out;
        }

        @Override
        public ByteWriter finishRestore(Administration.FinishRestore finish) {
            var totals = finish.totals();
            if (!finish.withCaches()) {
                return totals.write(out.u8(FINISH_RESTORE_WITHOUT_CACHES).i64(finish.restoreId()));
            }
            return totals.hasRules()
                    ? totals.write(out.u8(FINISH_RESTORE_WITH_RULES).i64(finish.restoreId()))
                    : totals.writeWithoutRules(out.u8(FINISH_RESTORE).i64(finish.restoreId()));
        }

        @Override
        public ByteWriter putHistoryPolicy(Administration.PutHistoryPolicy put) {
            return HistoryFormat.write(out.u8(PUT_HISTORY_POLICY), put.policy());
        }

        @Override
        public ByteWriter deleteHistoryPolicy(Administration.DeleteHistoryPolicy delete) {
            return HistoryFormat.write(out.u8(DELETE_HISTORY_POLICY), delete.prefix());
        }

        @Override
        public ByteWriter purgeHistory(Administration.PurgeHistory purge) {
            return EntryFormat.writeName(out.u8(PURGE_HISTORY), purge.at());
        }

        @Override
        public ByteWriter setMaxAge(Administration.SetMaxAge set) {
            return EntryFormat.writeNamespace(out.u8(SET_MAX_AGE), set.namespace())
                    .i64(set.millis());
        }

        @Override
        public ByteWriter restoreTokens(Administration.RestoreTokens restore) {
            return out.u8(RESTORE_TOKENS).bytes(restore.saved().encode());
        }

        @Override
        public ByteWriter abortRestore(Administration.AbortRestore abort) {
            return out.u8(ABORT_RESTORE).i64(abort.restoreId());
        }
    }
}
