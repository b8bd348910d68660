package io.concord.core.command;

import io.concord.core.Samples;
import io.concord.core.backup.SampleBackup;
import io.concord.core.model.Entry;
import io.concord.core.model.Key;
import io.concord.core.model.Lifetime;
import io.concord.core.model.NamespaceSettings;
import io.concord.core.model.Tags;
import io.concord.core.operation.DataOutcome;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Recalls;
import io.concord.core.operation.Refusal;
import io.concord.core.operation.Reply;
import io.concord.core.token.TokenId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Replies with every type of outcome, by the names of their golden files. */
final class SampleReplies {
    private static final Entry FOREVER = Samples.entry("a", "hello", 5, 7, Lifetime.FOREVER);
    private static final Entry EXPIRING = Samples.entry("b", "", 6, 6, Lifetime.until(60_000));
    private static final Entry TAGGED = new Entry(
            new Key("a"), Samples.text("x"), 1, 1, 1, Samples.ALICE, 0, Lifetime.FOREVER, Tags.of("team:a", "\u00e9"));
    private static final Entry LEASED = Samples.entry("\ud83d\ude00", "x", 1, 1, Lifetime.ofLease(3));

    private final Map<String, Reply> replies = new TreeMap<>();

    private SampleReplies() {}

    static Map<String, Reply> all() {
        var samples = new SampleReplies();
        samples.addSteps();
        samples.addOthers();
        samples.addRefusals();
        samples.addQuotas();
        samples.addHistory();
        return samples.replies;
    }

    private void addSteps() {
        add("written", new DataOutcome.Written(7, 5, 2, Optional.empty()));
        add("written-previous", new DataOutcome.Written(8, 5, 3, Optional.of(FOREVER)));
        replies.put("reply-v2-written-replayed", new Reply(new DataOutcome.Written(7, 5, 2, Optional.empty()), true));
        add("deleted", new DataOutcome.Deleted(8, true, Optional.empty()));
        add("deleted-nothing", new DataOutcome.Deleted(8, false, Optional.empty()));
        add("deleted-previous", new DataOutcome.Deleted(8, true, Optional.of(LEASED)));
        add("touched", new DataOutcome.Touched(8, true));
        add("touched-nothing", new DataOutcome.Touched(8, false));
        add("incremented", new DataOutcome.Incremented(8, 5, 3, -42));
        add("found", new DataOutcome.Found(8, Optional.of(EXPIRING)));
        add("found-tagged", new DataOutcome.Found(8, Optional.of(TAGGED)));
        add("found-nothing", new DataOutcome.Found(8, Optional.empty()));
        add("listed", new DataOutcome.Listed(8, List.of(FOREVER, EXPIRING, LEASED), true));
        add("listed-nothing", new DataOutcome.Listed(8, List.of(), false));
        add("range-deleted", new DataOutcome.RangeDeleted(8, 1L << 32));
    }

    private void addOthers() {
        var written = new DataOutcome.Written(7, 5, 2, Optional.empty());
        var executed =
                new DataOutcome.Executed(7, true, List.of(written, new DataOutcome.Found(7, Optional.of(FOREVER))));
        add("executed", executed);
        add("executed-else", new DataOutcome.Executed(7, false, List.of()));
        add("namespace-ready", new DataOutcome.NamespaceReady(8, true, new NamespaceSettings(60_000, 1_000, 1L << 33)));
        add("namespace-joined", new DataOutcome.NamespaceReady(8, false, NamespaceSettings.NONE));
        add("namespace-destroyed", new DataOutcome.NamespaceDestroyed(9, true, 3));
        add("lease-alive", new DataOutcome.LeaseAlive(8, 7, 30_000));
        add("lease-revoked", new DataOutcome.LeaseRevoked(9, 2));
        add("tokens-revoked", new AdministrationOutcome.TokensRevoked(9, 7));
        add("restore-under-way", new AdministrationOutcome.RestoreUnderWay(9, 7, 3));
        var withoutRules = SampleBackup.totals(SampleBackup.recordsWithoutRules());
        add("restored", new AdministrationOutcome.Restored(9, withoutRules, 2, 0));
        add("restored-rules", new AdministrationOutcome.Restored(9, SampleBackup.totals(), 2, 0));
        add("restored-rules-left-out", new AdministrationOutcome.Restored(9, SampleBackup.totals(), 2, 2));
        add("restore-aborted", new AdministrationOutcome.RestoreAborted(9, true));
        add("revocation-lifted", new AdministrationOutcome.RevocationLifted(9, true));
        add("rule-put", new AdministrationOutcome.RulePut(9, 7, true));
        add("rule-deleted", new AdministrationOutcome.RuleDeleted(9, 7, false));
        add(
                "token-recorded",
                new AdministrationOutcome.TokenRecorded(9, new TokenId("a1"), new TokenId("k1"), 1_000, 61_000));
        add("signing-key-added", new AdministrationOutcome.SigningKeyAdded(9, new TokenId("k1")));
        add("signing-key-removed", new AdministrationOutcome.SigningKeyRemoved(9, true));
        add("tokens-restored", new AdministrationOutcome.TokensRestored(9, 3, 1));
        add("ticked", new Ticked(9, false));
        add("ticked-more", new Ticked(9, true));
        var refused = new Refusal.LeaseMissing(7, 3);
        add(
                "batched",
                new Batched(
                        7, List.of(new Reply(executed, false), new Reply(refused, false), new Reply(written, true))));
    }

    private void addRefusals() {
        var failed = new Refusal.PreconditionFailed(9, 7, Optional.of(FOREVER));
        add("precondition-failed", new Refusal.PreconditionFailed(9, 4, Optional.empty()));
        add("precondition-failed-current", failed);
        add("namespace-missing", new Refusal.NamespaceMissing(9, Samples.CONFIG));
        add("namespace-exists", new Refusal.NamespaceExists(9, Samples.CONFIG));
        add("lease-missing", new Refusal.LeaseMissing(9, 7));
        add("not-a-number", new Refusal.NotANumber(9, 4));
        add("step-refused", new Refusal.StepRefused(9, true, 2, failed));
        add("step-refused-else", new Refusal.StepRefused(9, false, 0, new Refusal.LeaseMissing(9, 7)));
        add("restore-missing", new AdministrationRefusal.RestoreMissing(9, 7));
        add("restore-occupied", new AdministrationRefusal.RestoreOccupied(9, 7));
        add("store-not-empty", new AdministrationRefusal.StoreNotEmpty(9, 3, 2));
        for (var defect : AdministrationRefusal.RestoreDefect.values()) {
            add(
                    "restore-invalid-" + defect.name().toLowerCase(Locale.ROOT),
                    new AdministrationRefusal.RestoreInvalid(9, 7, defect, 3));
        }
        add("recalling", new Refusal.Recalling(9));
        add("held", new DataOutcome.Held(9, 3, 1_999, List.of(500L), new Recalls(6, List.of())));
        add("subscribed", new DataOutcome.Subscribed(9, 3));
        add("stamped", new DataOutcome.Stamped(9, false, 7, true));
        add("deadline-passed", new Refusal.DeadlinePassed(9));
        add("request-id-reused", new Refusal.RequestIdReused(9));
        add("request-forgotten", new Refusal.RequestForgotten(9));
        add("token-revoked", new Refusal.TokenRevoked(9));
        add("rules-changed", new Refusal.RulesChanged(9, 7));
        add("token-missing", new AdministrationRefusal.TokenMissing(9, new TokenId("a1")));
        add("token-exists", new AdministrationRefusal.TokenExists(9, new TokenId("a1")));
        add("signing-key-changed", new AdministrationRefusal.SigningKeyChanged(9, Optional.of(new TokenId("k1"))));
        add("signing-key-absent", new AdministrationRefusal.SigningKeyChanged(9, Optional.empty()));
    }

    private void addHistory() {
        add("history-changed", new AdministrationOutcome.HistoryChanged(9, true, 1L << 33));
        add("edited", new Edited(9, 1, 2, 3, 4));
        for (var obstacle : Refusal.Obstacle.values()) {
            add(
                    "edit-refused-" + obstacle.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    new Refusal.EditRefused(9, obstacle, Samples.CONFIG, "users/\u00e9", 7, 1_767_225_600_000L));
        }
    }

    private void addQuotas() {
        for (var quota : Refusal.Quota.values()) {
            add(
                    "quota-" + quota.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                    new Refusal.QuotaExceeded(9, quota, 1_000));
        }
    }

    private void add(String name, Outcome outcome) {
        replies.put("reply-v2-" + name, new Reply(outcome, false));
    }
}
