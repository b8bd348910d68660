package io.concord.core.state;

import io.concord.core.command.Edit;
import io.concord.core.command.Edited;
import io.concord.core.format.Utf8;
import io.concord.core.history.Difference;
import io.concord.core.history.KeptChange;
import io.concord.core.history.Point;
import io.concord.core.history.Scope;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Limits;
import io.concord.core.operation.Outcome;
import io.concord.core.operation.Refusal;
import io.concord.core.state.EditPlan.Content;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Applies one edit to a draft: plans what each entry becomes, and writes the plan. After a refusal the draft must be discarded. */
final class EditApplier implements Edit.Handler<Outcome> {
    private final Draft draft;
    private final KeyspaceView before;
    private final HistoryView historyView;
    private final Lifetimes lifetimes;
    private final EditPlan plan;

    EditApplier(Draft draft) {
        this.draft = draft;
        this.before = draft.before();
        this.historyView = before.historyView();
        this.lifetimes = new Lifetimes(draft);
        this.plan = new EditPlan(draft);
    }

    /** Tries an edit on a draft that the caller discards. */
    static Preview preview(Edit edit, Draft draft) {
        var applier = new EditApplier(draft);
        var outcome = edit.accept(applier);
        if (!(outcome instanceof Edited done)) {
            return new Preview(outcome, List.of(), 0, OptionalLong.empty());
        }
        var before = draft.before();
        var after = draft.finish(
                draft.entries().committed(), before.state().requests(), before.clockMillis(), before.timeMillis());
        var tried = edit instanceof Edit.Bound bound ? bound.transfer() : edit;
        return new Preview(
                new Edited(before.revision(), done.created(), done.updated(), done.deleted(), done.unchanged()),
                applier.plan.differences(),
                after.historyView().withoutHistory(done.revision(), done.replaced()),
                tried instanceof Edit.Transfer transfer
                        ? OptionalLong.of(new DryRunCheck(before, transfer).checksum())
                        : OptionalLong.empty());
    }

    @Override
    public Outcome bound(Edit.Bound bound) {
        return new DryRunCheck(before, bound.transfer())
                .refusal(bound.revision(), bound.checksum())
                .map(Outcome.class::cast)
                .orElseGet(() -> bound.transfer().accept(this));
    }

    @Override
    public Outcome undoNewest(Edit.UndoNewest undo) {
        var newest = historyView.newestChange(undo.at());
        if (newest.isPresent() && newest.get().revision() > undo.unchangedSince()) {
            return changed(newest.get());
        }
        return takeBack(undo.at(), newest).map(Outcome.class::cast).orElseGet(plan::write);
    }

    @Override
    public Outcome undoCommit(Edit.UndoCommit undo) {
        if (undo.names().size() > Limits.EDIT_CHANGES_MAX) {
            return plan.tooMany();
        }
        for (var name : undo.names()) {
            var refusal = takeBack(name, historyView.change(name, undo.revision()));
            if (refusal.isPresent()) {
                return refusal.get();
            }
        }
        return plan.write();
    }

    /** Plans to take back one change, or returns why that is refused. */
    private Optional<Refusal> takeBack(EntryName name, Optional<KeptChange> kept) {
        var change = kept.filter(KeptChange::knowsBefore).orElse(null);
        if (change == null) {
            return Optional.of(historyView.notKept(name));
        }
        if (new Difference(name, historyView.version(change).entry(), before.get(name)).changesContent()) {
            return historyView.newestChange(name).map(this::changed);
        }
        var content = replacedBy(change);
        if (content.isEmpty() && change.before().isPresent()) {
            return Optional.of(historyView.refusal(Refusal.Obstacle.ENDED, Scope.of(name), change.since()));
        }
        plan.put(name, content);
        return Optional.empty();
    }

    @Override
    public Outcome undoTo(Edit.UndoTo undo) {
        var gap = historyView.gapOfUndo(undo.scope(), undo.point());
        if (gap.isPresent()) {
            return gap.get();
        }
        for (var ofKey : before.state().history().in(undo.scope())) {
            if (ofKey.getValue().last().revision() > undo.unchangedSince()) {
                return changed(ofKey.getValue().last());
            }
            HistoryView.firstAfter(ofKey.getValue(), undo.point())
                    .ifPresent(change -> plan.put(change.name(), replacedBy(change)));
        }
        return plan.write();
    }

    /** Returns the entry before a change, with the time to live that it had left. Empty if it has expired, or its lease has ended. */
    private Optional<Content> replacedBy(KeptChange change) {
        return change.before()
                .filter(entry -> change.leftMillis() > 0)
                .filter(entry -> !entry.lifetime().hasLease()
                        || before.lease(entry.lifetime().leaseId()).isPresent())
                .map(entry -> new Content(
                        entry.value(),
                        entry.tags(),
                        entry.lifetime().hasDeadline()
                                ? Lifetime.until(draft.moment().deadlineAfter(change.leftMillis()))
                                : entry.lifetime()));
    }

    @Override
    public Outcome importEntries(Edit.Import entries) {
        var namespace = entries.namespace();
        if (before.namespace(namespace).isEmpty()) {
            return plan.missing(namespace);
        }
        if (entries.prune().isPresent()) {
            var present =
                    before.range(namespace, KeyRange.prefix(entries.prune().get()));
            if (present.count() > entries.items().size() + Limits.EDIT_CHANGES_MAX) {
                return plan.tooMany();
            }
            present.forEach(entry -> plan.put(new EntryName(namespace, entry.key()), Optional.empty()));
        }
        for (var item : entries.items()) {
            var name = new EntryName(namespace, item.key());
            var lifetime =
                    lifetimes.of(item.expiry(), namespace, before.get(name).orElse(null));
            plan.put(name, Optional.of(new Content(item.value(), item.tags(), lifetime)));
        }
        return plan.write();
    }

    @Override
    public Outcome copy(Edit.Copy copy) {
        for (var namespace : List.of(copy.from().namespace(), copy.to().namespace())) {
            if (before.namespace(namespace).isEmpty()) {
                return plan.missing(namespace);
            }
        }
        var originals = before.range(copy.from().namespace(), copy.from().keys());
        if (originals.count() > Limits.EDIT_CHANGES_MAX) {
            return plan.tooMany();
        }
        if (copy.move()) {
            originals.forEach(entry -> plan.put(new EntryName(copy.from().namespace(), entry.key()), Optional.empty()));
        }
        for (var entry : originals) {
            var key = copy.to().text()
                    + entry.key().text().substring(copy.from().text().length());
            if (key.isEmpty() || Utf8.lengthBytes(key) > Limits.KEY_BYTES_MAX) {
                var original = new Scope(copy.from().namespace(), entry.key().text(), false);
                return historyView.refusal(Refusal.Obstacle.INVALID_KEY, original, Point.of(entry));
            }
            var target = new Difference(
                    new EntryName(copy.to().namespace(), new Key(key)),
                    Optional.of(entry),
                    before.get(copy.to().namespace(), new Key(key)));
            if (!copy.overwrite()
                    && !plan.has(target.name())
                    && target.after().isPresent()
                    && target.changesContent()) {
                return historyView.refusal(
                        Refusal.Obstacle.EXISTS,
                        Scope.of(target.name()),
                        Point.of(target.after().get()));
            }
            plan.put(target.name(), Optional.of(Content.of(entry)));
        }
        return plan.write();
    }

    private Refusal changed(KeptChange change) {
        return historyView.refusal(
                Refusal.Obstacle.CHANGED,
                Scope.of(change.name()),
                change.stamp().point());
    }
}
