package io.concord.core.command;

import io.concord.core.command.AdministrationRefusal.RestoreDefect;
import io.concord.core.format.ByteReader;
import io.concord.core.format.ByteWriter;
import io.concord.core.format.FormatException;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Refusal.Quota;
import io.concord.core.token.TokenRecordFormat;
import io.concord.core.wire.EntryFormat;
import java.util.List;

/**
 * The binary format of the refusals among the outcomes. As in {@link OutcomeFormat}, the tag and the i64 revision come first. The
 * tags begin at 64:
 *
 * <pre>
 * 64 precondition failed:  i64 entry revision, optional entry
 * 65 namespace missing:    string namespace
 * 66 namespace exists:     string namespace
 * 67 lease missing:        i64 id
 * 68 not a number:         i64 entry revision
 * 69 quota exceeded:       u8 quota (0 entries, 1 bytes, 2 namespaces, 3 leases, 4 answer bytes, 5 revocations, 6 rules,
 *                            7 tokens, 8 leases of the author, 9 signing keys, 10 history policies, 11 changes of an edit,
 *                            12 bytes of an edit), i64 limit
 * 70 step refused:         bool succeeded, u16 step, refusal
 * 71 deadline passed
 * 72 request id reused
 * 73 request forgotten
 * 74 token revoked
 * 75 rules changed:        i64 rules revision
 * 76 token missing:        string id
 * 77 token exists:         string id
 * 78 signing key changed:  optional string id of the current key
 * 84 restore missing:      i64 restore id
 * 85 restore occupied:     i64 restore id
 * 86 store not empty:      i64 entries, i32 namespaces
 * 87 restore invalid:      i64 restore id, u8 defect (0 sequence, 1 record, 2 totals, 3 overtaken), i64 sequence
 * 90 edit refused:         u8 obstacle (0 no history, 1 too old, 2 no change, 3 changed, 4 ended, 5 exists, 6 invalid key),
 *                            string namespace, string key or prefix, i64 revision, i64 ms since the epoch
 * 91 recalling
 * </pre>
 */
final class RefusalFormat {
    /** Outcomes with smaller tags are not refusals. */
    static final int FIRST = 64;

    private static final int PRECONDITION_FAILED = 64;
    private static final int NAMESPACE_MISSING = 65;
    private static final int NAMESPACE_EXISTS = 66;
    private static final int LEASE_MISSING = 67;
    private static final int NOT_A_NUMBER = 68;
    private static final int QUOTA_EXCEEDED = 69;
    private static final int STEP_REFUSED = 70;
    private static final int DEADLINE_PASSED = 71;
    private static final int REQUEST_ID_REUSED = 72;
    private static final int REQUEST_FORGOTTEN = 73;
    private static final int TOKEN_REVOKED = 74;
    private static final int RULES_CHANGED = 75;
    private static final int TOKEN_MISSING = 76;
    private static final int TOKEN_EXISTS = 77;
    private static final int SIGNING_KEY_CHANGED = 78;
    private static final int RESTORE_MISSING = 84;
    private static final int RESTORE_OCCUPIED = 85;
    private static final int STORE_NOT_EMPTY = 86;
    private static final int RESTORE_INVALID = 87;
    private static final int EDIT_REFUSED = 90;
    private static final int RECALLING = 91;

    /** The quotas by their numbers in the format. */
    private static final List<Quota> QUOTAS = List.of(
            Quota.ENTRIES,
            Quota.BYTES,
            Quota.NAMESPACES,
            Quota.LEASES,
            Quota.ANSWER_BYTES,
            Quota.REVOCATIONS,
            Quota.RULES,
            Quota.TOKENS,
            Quota.LEASES_OF_AUTHOR,
            Quota.SIGNING_KEYS,
            Quota.HISTORY_POLICIES,
            Quota.EDIT_CHANGES,
            Quota.EDIT_BYTES);

    private static final List<Refusal.Obstacle> OBSTACLES = List.of(Refusal.Obstacle.values());

    /** The defects by their numbers in the format. */
    private static final List<RestoreDefect> DEFECTS =
            List.of(RestoreDefect.SEQUENCE, RestoreDefect.RECORD, RestoreDefect.TOTALS, RestoreDefect.OVERTAKEN);

    private RefusalFormat() {}

    static ByteWriter write(ByteWriter out, Refusal refusal) {
        return refusal.accept(new Writer(out));
    }

    static Refusal read(int tag, ByteReader in) {
        return tag == STEP_REFUSED
                ? new Refusal.StepRefused(in.i64(), in.bool(), in.u16(), readOne(in.u8(), in))
                : readOne(tag, in);
    }

    private static Refusal readOne(int tag, ByteReader in) {
        return switch (tag) {
            case PRECONDITION_FAILED ->
                new Refusal.PreconditionFailed(in.i64(), in.i64(), EntryFormat.readOptionalEntry(in));
            case NAMESPACE_MISSING -> new Refusal.NamespaceMissing(in.i64(), new Namespace(in.string()));
            case NAMESPACE_EXISTS -> new Refusal.NamespaceExists(in.i64(), new Namespace(in.string()));
            case LEASE_MISSING -> new Refusal.LeaseMissing(in.i64(), in.i64());
            case NOT_A_NUMBER -> new Refusal.NotANumber(in.i64(), in.i64());
            case QUOTA_EXCEEDED -> new Refusal.QuotaExceeded(in.i64(), readOf(QUOTAS, "quota", in), in.i64());
            case RECALLING -> new Refusal.Recalling(in.i64());
            case DEADLINE_PASSED -> new Refusal.DeadlinePassed(in.i64());
            case REQUEST_ID_REUSED -> new Refusal.RequestIdReused(in.i64());
            case REQUEST_FORGOTTEN -> new Refusal.RequestForgotten(in.i64());
            case TOKEN_REVOKED -> new Refusal.TokenRevoked(in.i64());
            case RULES_CHANGED -> new Refusal.RulesChanged(in.i64(), in.i64());
            case TOKEN_MISSING -> new AdministrationRefusal.TokenMissing(in.i64(), TokenRecordFormat.readId(in));
            case TOKEN_EXISTS -> new AdministrationRefusal.TokenExists(in.i64(), TokenRecordFormat.readId(in));
            case SIGNING_KEY_CHANGED ->
                new AdministrationRefusal.SigningKeyChanged(
                        in.i64(), EntryFormat.readOptional(in, TokenRecordFormat::readId));
            case RESTORE_MISSING -> new AdministrationRefusal.RestoreMissing(in.i64(), in.i64());
            case RESTORE_OCCUPIED -> new AdministrationRefusal.RestoreOccupied(in.i64(), in.i64());
            case STORE_NOT_EMPTY -> new AdministrationRefusal.StoreNotEmpty(in.i64(), in.i64(), in.i32());
            case RESTORE_INVALID ->
                new AdministrationRefusal.RestoreInvalid(
                        in.i64(), in.i64(), readOf(DEFECTS, "defect of a restore", in), in.i64());
            case EDIT_REFUSED ->
                new Refusal.EditRefused(
                        in.i64(),
                        readOf(OBSTACLES, "obstacle", in),
                        new Namespace(in.string()),
                        in.string(),
                        in.i64(),
                        in.i64());
            default -> throw FormatException.unknownTag("outcome", tag);
        };
    }

    /** Reads the number of an element of a list, and returns the element. */
    private static <T> T readOf(List<T> all, String what, ByteReader in) {
        int code = in.u8();
        if (code >= all.size()) {
            throw FormatException.unknownTag(what, code);
        }
        return all.get(code);
    }

    private record Writer(ByteWriter out)
            implements Refusal.Handler<ByteWriter>, AdministrationRefusal.Handler<ByteWriter> {
        private ByteWriter head(int tag, Refusal refusal) {
            return out.u8(tag).i64(refusal.revision());
        }

        @Override
        public ByteWriter preconditionFailed(Refusal.PreconditionFailed failed) {
            head(PRECONDITION_FAILED, failed).i64(failed.entryRevision());
            return EntryFormat.writeOptionalEntry(out, failed.current());
        }

        @Override
        public ByteWriter namespaceMissing(Refusal.NamespaceMissing missing) {
            return head(NAMESPACE_MISSING, missing).string(missing.namespace().name());
        }

        @Override
        public ByteWriter namespaceExists(Refusal.NamespaceExists exists) {
            return head(NAMESPACE_EXISTS, exists).string(exists.namespace().name());
        }

        @Override
        public ByteWriter leaseMissing(Refusal.LeaseMissing missing) {
            return head(LEASE_MISSING, missing).i64(missing.leaseId());
        }

        @Override
        public ByteWriter notANumber(Refusal.NotANumber notANumber) {
            return head(NOT_A_NUMBER, notANumber).i64(notANumber.entryRevision());
        }

        @Override
        public ByteWriter quotaExceeded(Refusal.QuotaExceeded exceeded) {
            return head(QUOTA_EXCEEDED, exceeded)
                    .u8(QUOTAS.indexOf(exceeded.quota()))
                    .i64(exceeded.limit());
        }

        @Override
        public ByteWriter stepRefused(Refusal.StepRefused refused) {
            head(STEP_REFUSED, refused).bool(refused.succeeded()).u16(refused.step());
            return refused.cause().accept(this);
        }

        @Override
        public ByteWriter recalling(Refusal.Recalling recalling) {
            return head(RECALLING, recalling);
        }

        @Override
        public ByteWriter deadlinePassed(Refusal.DeadlinePassed passed) {
            return head(DEADLINE_PASSED, passed);
        }

        @Override
        public ByteWriter requestIdReused(Refusal.RequestIdReused reused) {
            return head(REQUEST_ID_REUSED, reused);
        }

        @Override
        public ByteWriter requestForgotten(Refusal.RequestForgotten forgotten) {
            return head(REQUEST_FORGOTTEN, forgotten);
        }

        @Override
        public ByteWriter tokenRevoked(Refusal.TokenRevoked revoked) {
            return head(TOKEN_REVOKED, revoked);
        }

        @Override
        public ByteWriter rulesChanged(Refusal.RulesChanged changed) {
            return head(RULES_CHANGED, changed).i64(changed.rulesRevision());
        }

        @Override
        public ByteWriter editRefused(Refusal.EditRefused refused) {
            head(EDIT_REFUSED, refused).u8(OBSTACLES.indexOf(refused.obstacle()));
            out.string(refused.namespace().name()).string(refused.key());
            return out.i64(refused.pointRevision()).i64(refused.pointMillis());
        }

        @Override
        public ByteWriter ofAdministration(Refusal.OfAdministration refusal) {
            return ((AdministrationRefusal) refusal).acceptAdministration(this);
        }

        @Override
        public ByteWriter tokenMissing(AdministrationRefusal.TokenMissing missing) {
            return head(TOKEN_MISSING, missing).string(missing.id().text());
        }

        @Override
        public ByteWriter tokenExists(AdministrationRefusal.TokenExists exists) {
            return head(TOKEN_EXISTS, exists).string(exists.id().text());
        }

        @Override
        public ByteWriter signingKeyChanged(AdministrationRefusal.SigningKeyChanged changed) {
            return EntryFormat.writeOptional(
                    head(SIGNING_KEY_CHANGED, changed), changed.current(), TokenRecordFormat::writeId);
        }

        @Override
        public ByteWriter restoreMissing(AdministrationRefusal.RestoreMissing missing) {
            return head(RESTORE_MISSING, missing).i64(missing.restoreId());
        }

        @Override
        public ByteWriter restoreOccupied(AdministrationRefusal.RestoreOccupied occupied) {
            return head(RESTORE_OCCUPIED, occupied).i64(occupied.restoreId());
        }

        @Override
        public ByteWriter storeNotEmpty(AdministrationRefusal.StoreNotEmpty notEmpty) {
            return head(STORE_NOT_EMPTY, notEmpty).i64(notEmpty.entries()).i32(notEmpty.namespaces());
        }

        @Override
        public ByteWriter restoreInvalid(AdministrationRefusal.RestoreInvalid invalid) {
            return head(RESTORE_INVALID, invalid)
                    .i64(invalid.restoreId())
                    .u8(DEFECTS.indexOf(invalid.defect()))
                    .i64(invalid.sequence());
        }
    }
}
