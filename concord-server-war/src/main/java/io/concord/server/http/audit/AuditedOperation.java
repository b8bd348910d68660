package io.concord.server.http.audit;

import io.concord.core.command.Administration;
import io.concord.core.command.Edit;
import io.concord.core.history.Scope;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import io.concord.core.model.TokenSelector;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Hold;
import io.concord.core.operation.Operation;
import io.concord.core.operation.Subscribe;
import io.concord.core.operation.Transaction;
import io.concord.server.audit.AuditEvent;
import java.util.List;

/** Describes an operation for the audit log with names and numbers, never with a value. */
final class AuditedOperation implements DataOperation.Handler<AuditEvent>, Administration.Handler<AuditEvent> {
    static AuditEvent of(Operation operation) {
        if (operation instanceof Edit edit) {
            return edit.accept(new AuditedEdit());
        }
        var described = new AuditedOperation();
        return operation instanceof DataOperation data
                ? data.accept(described)
                : ((Administration) operation).accept(described);
    }

    @Override
    public AuditEvent transaction(Transaction transaction) {
        return named("transaction").with("then", all(transaction.then())).with("else", all(transaction.otherwise()));
    }

    private List<AuditEvent> all(List<DataOperation.Step> steps) {
        return steps.stream().map(step -> step.accept(this)).toList();
    }

    @Override
    public AuditEvent put(DataOperation.Put put) {
        return at("put", put.at());
    }

    @Override
    public AuditEvent fill(DataOperation.Fill fill) {
        return put(fill.put());
    }

    @Override
    public AuditEvent hold(Hold hold) {
        return named("hold");
    }

    @Override
    public AuditEvent invalidate(DataOperation.Invalidate invalidate) {
        return delete(invalidate.asDelete());
    }

    @Override
    public AuditEvent subscribe(Subscribe subscribe) {
        return named("subscribe");
    }

    @Override
    public AuditEvent delete(DataOperation.Delete delete) {
        return at("delete", delete.at());
    }

    @Override
    public AuditEvent touch(DataOperation.Touch touch) {
        return at("touch", touch.at());
    }

    @Override
    public AuditEvent increment(DataOperation.Increment increment) {
        return at("increment", increment.at());
    }

    @Override
    public AuditEvent get(DataOperation.Get get) {
        return at("get", get.at());
    }

    @Override
    public AuditEvent range(DataOperation.Range range) {
        return in("range", range.namespace(), range.keys());
    }

    @Override
    public AuditEvent deleteRange(DataOperation.DeleteRange deleteRange) {
        return in("delete-range", deleteRange.namespace(), deleteRange.keys());
    }

    @Override
    public AuditEvent deleteTagged(DataOperation.DeleteTagged deleteTagged) {
        return named("delete-tagged")
                .with("namespace", deleteTagged.namespace().map(Namespace::name))
                .with(
                        "within",
                        deleteTagged.within().stream().map(Namespace::name).reduce((one, next) -> one + ", " + next))
                .with("tag", deleteTagged.tag().text());
    }

    @Override
    public AuditEvent createNamespace(DataOperation.CreateNamespace create) {
        return named("create-namespace").with("namespace", create.namespace().name());
    }

    @Override
    public AuditEvent openCache(DataOperation.OpenCache open) {
        return named("create-namespace").with("namespace", open.namespace().name());
    }

    @Override
    public AuditEvent destroyNamespace(DataOperation.DestroyNamespace destroy) {
        return named("destroy-namespace").with("namespace", destroy.namespace().name());
    }

    @Override
    public AuditEvent grantLease(DataOperation.GrantLease grant) {
        return named("grant-lease").with("ttlMillis", grant.ttlMillis());
    }

    @Override
    public AuditEvent keepLease(DataOperation.KeepLease keep) {
        return named("keep-lease").with("lease", keep.leaseId());
    }

    @Override
    public AuditEvent revokeLease(DataOperation.RevokeLease revoke) {
        return named("revoke-lease").with("lease", revoke.leaseId());
    }

    @Override
    public AuditEvent revokeTokens(Administration.RevokeTokens revoke) {
        TokenSelector tokens = revoke.tokens();
        return named("revoke-tokens")
                .with("issuer", tokens.issuer())
                .with("tokenId", tokens.tokenId())
                .with("subject", tokens.subject())
                .with("issuedBefore", tokens.issuedBeforeMillis())
                .with("until", revoke.untilMillis());
    }

    @Override
    public AuditEvent liftRevocation(Administration.LiftRevocation lift) {
        return named("lift-revocation").with("revocation", lift.revocationId());
    }

    @Override
    public AuditEvent putRule(Administration.PutRule put) {
        return named("put-rule")
                .with("rule", put.rule().name())
                .with("grantees", put.rule().grantees().toString())
                .with("grants", put.rule().grants().toString());
    }

    @Override
    public AuditEvent deleteRule(Administration.DeleteRule delete) {
        return named("delete-rule").with("rule", delete.name());
    }

    @Override
    public AuditEvent recordToken(Administration.RecordToken recorded) {
        return named("record-token")
                .with("tokenId", recorded.id().text())
                .with("name", recorded.bearer().name())
                .with("groups", String.join(" ", recorded.bearer().groups()))
                .with("lifetimeSeconds", recorded.lifetimeSeconds());
    }

    @Override
    public AuditEvent revokeIssuedToken(Administration.RevokeIssuedToken revoke) {
        return named("revoke-issued-token").with("tokenId", revoke.id().text());
    }

    @Override
    public AuditEvent addSigningKey(Administration.AddSigningKey add) {
        return named("add-signing-key").with("keyId", add.id().text());
    }

    @Override
    public AuditEvent removeSigningKey(Administration.RemoveSigningKey remove) {
        return named("remove-signing-key").with("keyId", remove.id().text());
    }

    @Override
    public AuditEvent beginRestore(Administration.BeginRestore begin) {
        return named("begin-restore").with("backupRevision", begin.revision()).with("force", begin.force());
    }

    @Override
    public AuditEvent restorePart(Administration.RestorePart part) {
        return named("restore-part").with("restore", part.restoreId()).with("sequence", part.sequence());
    }

    @Override
    public AuditEvent finishRestore(Administration.FinishRestore finish) {
        return named("finish-restore")
                .with("restore", finish.restoreId())
                .with("withCaches", finish.withCaches())
                .with("entries", finish.totals().entries())
                .with("rules", finish.totals().rules())
                .with("digest", finish.totals().digest().toString());
    }

    @Override
    public AuditEvent restoreTokens(Administration.RestoreTokens restore) {
        var tokens = restore.saved().tokens().stream()
                .map(token -> new AuditEvent()
                        .with("tokenId", token.id().text())
                        .with("name", token.bearer().name())
                        .with("keyId", token.key().text()));
        return named("restore-tokens").with("tokens", tokens.toList());
    }

    @Override
    public AuditEvent abortRestore(Administration.AbortRestore abort) {
        return named("abort-restore").with("restore", abort.restoreId());
    }

    @Override
    public AuditEvent putHistoryPolicy(Administration.PutHistoryPolicy put) {
        return in("put-history-policy", put.policy().scope())
                .with("versions", put.policy().versions())
                .with("ageMillis", put.policy().ageMillis());
    }

    @Override
    public AuditEvent deleteHistoryPolicy(Administration.DeleteHistoryPolicy delete) {
        return in("delete-history-policy", delete.prefix());
    }

    @Override
    public AuditEvent setMaxAge(Administration.SetMaxAge set) {
        return named("set-max-age").with("namespace", set.namespace().name()).with("ageMillis", set.millis());
    }

    @Override
    public AuditEvent purgeHistory(Administration.PurgeHistory purge) {
        return at("purge-history", purge.at());
    }

    static AuditEvent in(String operation, Scope scope) {
        return scope.isPrefix() ? in(operation, scope.namespace(), scope.keys()) : at(operation, scope.name());
    }

    static AuditEvent named(String operation) {
        return new AuditEvent().with("operation", operation);
    }

    private static AuditEvent at(String operation, EntryName at) {
        return named(operation)
                .with("namespace", at.namespace().name())
                .with("key", at.key().text());
    }

    private static AuditEvent in(String operation, Namespace namespace, KeyRange keys) {
        var event = named(operation).with("namespace", namespace.name()).with("prefix", keys.prefix());
        Key from = keys.from();
        Key to = keys.to();
        if (from != null) {
            event.with("from", from.text());
        }
        return to == null ? event : event.with("to", to.text());
    }
}
