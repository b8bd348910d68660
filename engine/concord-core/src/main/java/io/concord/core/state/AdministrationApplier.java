package io.concord.core.state;

import io.concord.core.access.StoredRule;
import io.concord.core.command.Administration;
import io.concord.core.command.AdministrationOutcome;
import io.concord.core.model.Limits;
import io.concord.core.model.Precondition;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Applies administration to a draft. After a refusal the draft must be discarded. */
final class AdministrationApplier implements Administration.Handler<Outcome> {
    private final Draft draft;

    AdministrationApplier(Draft draft) {
        this.draft = draft;
    }

    @Override
    public Outcome revokeTokens(Administration.RevokeTokens revoke) {
        var revocations = draft.revocations();
        if (revocations.isFull()) {
            return new Refusal.QuotaExceeded(draft.revisionBefore(), Refusal.Quota.REVOCATIONS, Limits.REVOCATIONS_MAX);
        }
        var tokens = revoke.tokens().at(draft.moment().writtenMillis());
        var revocation = new Revocation(revocations.lastId() + 1, tokens, forgottenAt(revoke));
        draft.replace(revocations.put(revocation));
        return new AdministrationOutcome.TokensRevoked(draft.revision(), revocation.id());
    }

    @Override
    public Outcome beginRestore(Administration.BeginRestore begin) {
        return new RestoreApplier(draft).begin(begin);
    }

    @Override
    public Outcome restorePart(Administration.RestorePart part) {
        return new RestoreApplier(draft).part(part);
    }

    @Override
    public Outcome finishRestore(Administration.FinishRestore finish) {
        return new RestoreApplier(draft).finish(finish);
    }

    @Override
    public Outcome abortRestore(Administration.AbortRestore abort) {
        return new RestoreApplier(draft).abort(abort);
    }

    /**
     * Returns when a revocation is forgotten, in the cluster's time. The caller gave the end as wall-clock time; the time that is
     * left until then is added to the cluster's time.
     */
    private long forgottenAt(Administration.RevokeTokens revoke) {
        var moment = draft.moment();
        long leftMillis = Math.max(0, revoke.untilMillis() - moment.writtenMillis());
        return revoke.untilMillis() == 0
                ? Revocation.FOREVER
                : moment.deadlineAfter(leftMillis + Revocation.GRACE_MILLIS);
    }

    @Override
    public Outcome liftRevocation(Administration.LiftRevocation lift) {
        var rest = draft.revocations().remove(lift.revocationId());
        boolean existed = rest.size() < draft.revocations().size();
        draft.replace(rest);
        return new AdministrationOutcome.RevocationLifted(draft.revision(), existed);
    }

    @Override
    public Outcome putRule(Administration.PutRule put) {
        var rules = draft.rules();
        var refusal = refusal(put.rule().name(), put.precondition());
        if (refusal != null) {
            return refusal;
        }
        boolean created = rules.find(put.rule().name()).isEmpty();
        if (created && rules.isFull()) {
            return new Refusal.QuotaExceeded(draft.revisionBefore(), Refusal.Quota.RULES, Limits.RULES_MAX);
        }
        draft.replace(rules.with(put.rule()));
        return new AdministrationOutcome.RulePut(draft.revision(), draft.rules().revision(), created);
    }

    @Override
    public Outcome deleteRule(Administration.DeleteRule delete) {
        var rules = draft.rules();
        var refusal = refusal(delete.name(), delete.precondition());
        if (refusal != null) {
            return refusal;
        }
        draft.replace(rules.without(delete.name()));
        return new AdministrationOutcome.RuleDeleted(
                draft.revision(),
                draft.rules().revision(),
                rules.find(delete.name()).isPresent());
    }

    private @Nullable Refusal refusal(String rule, Precondition precondition) {
        long revision = draft.rules().find(rule).map(StoredRule::revision).orElse(0L);
        return precondition.holdsAt(revision)
                ? null
                : new Refusal.PreconditionFailed(draft.revisionBefore(), revision, Optional.empty());
    }

    @Override
    public Outcome putHistoryPolicy(Administration.PutHistoryPolicy put) {
        var policies = draft.history().policies();
        boolean existed = policies.has(put.policy().scope());
        if (!existed && policies.own().size() >= Limits.HISTORY_POLICIES_MAX) {
            return new Refusal.QuotaExceeded(
                    draft.revisionBefore(), Refusal.Quota.HISTORY_POLICIES, Limits.HISTORY_POLICIES_MAX);
        }
        return changeHistory(existed, retention -> retention.put(put.policy(), draft.now()));
    }

    @Override
    public Outcome deleteHistoryPolicy(Administration.DeleteHistoryPolicy delete) {
        return draft.history().policies().has(delete.prefix())
                ? changeHistory(true, retention -> retention.delete(delete.prefix(), draft.now()))
                : new AdministrationOutcome.HistoryChanged(draft.revision(), false, 0);
    }

    @Override
    public Outcome purgeHistory(Administration.PurgeHistory purge) {
        boolean existed = draft.entries().get(purge.at()) != null
                || !draft.history().of(purge.at()).isEmpty();
        return new AdministrationOutcome.HistoryChanged(draft.revision(), existed, draft.purge(purge.at()));
    }

    private Outcome changeHistory(boolean existed, Consumer<Retention> change) {
        return new AdministrationOutcome.HistoryChanged(draft.revision(), existed, draft.changeHistory(change));
    }

    @Override
    public Outcome setMaxAge(Administration.SetMaxAge set) {
        return MaxAge.set(set, draft);
    }

    @Override
    public Outcome recordToken(Administration.RecordToken record) {
        return new TokenApplier(draft).record(record);
    }

    @Override
    public Outcome revokeIssuedToken(Administration.RevokeIssuedToken revoke) {
        return new TokenApplier(draft).revoke(revoke);
    }

    @Override
    public Outcome addSigningKey(Administration.AddSigningKey add) {
        return new TokenApplier(draft).add(add);
    }

    @Override
    public Outcome removeSigningKey(Administration.RemoveSigningKey remove) {
        return new TokenApplier(draft).remove(remove);
    }

    @Override
    public Outcome restoreTokens(Administration.RestoreTokens restore) {
        return new TokenRestore(draft).apply(restore.saved());
    }
}
