package io.concord.core.state;

import io.concord.core.command.Administration;
import io.concord.core.command.Edit;
import io.concord.core.history.HistoryPolicy;
import io.concord.core.history.KeptChange;
import io.concord.core.history.Point;
import io.concord.core.history.Scope;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import io.concord.core.model.Precondition;
import io.concord.core.operation.DataOperation;
import io.concord.core.operation.Operation;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;

/** Random operations on the history, and random edits. Most of them name keys and commits that the history has. */
record SimulatedEdits(Random random, SimulatedOperations operations) {
    private static final int[] VERSIONS = {0, 1, 2, 3, 5, 100, HistoryPolicy.ALL_VERSIONS, HistoryPolicy.ALL_VERSIONS};

    Operation next(KeyspaceView view) {
        if (view.historyView().size() == 0 && random.nextBoolean()) {
            return policy(Scope.prefix(Namespace.DEFAULT, ""));
        }
        return switch (random.nextInt(23)) {
            case 0, 1 -> policy(prefix());
            case 2 -> new Administration.DeleteHistoryPolicy(policyPrefix(view));
            case 3, 4 -> new Administration.PurgeHistory(name(view));
            case 5, 6, 7 -> new Edit.UndoNewest(name(view), unchangedSince(view));
            case 8, 9, 10 -> undoCommit(view);
            case 11, 12, 13, 14 -> new Edit.UndoTo(scope(view), point(view), unchangedSince(view));
            case 15, 16, 17 -> sometimesBound(importing(view), view);
            case 18, 19, 20 -> rewrite(view);
            default -> sometimesBound(copy(), view);
        };
    }

    private Edit sometimesBound(Edit.Transfer transfer, KeyspaceView view) {
        return random.nextInt(3) == 0 ? new Edit.Bound(transfer, revision(view), OptionalLong.empty()) : transfer;
    }

    /** Returns mostly no new share of memory, or else one between a single small change and all changes. */
    OptionalLong share() {
        return random.nextInt(6) == 0 ? OptionalLong.of(700 + (16L << random.nextInt(24))) : OptionalLong.empty();
    }

    private Operation rewrite(KeyspaceView view) {
        var name = name(view);
        var value = view.get(name).map(entry -> entry.value()).orElseGet(operations::value);
        return new DataOperation.Put(
                name, value, Precondition.none(), random.nextBoolean() ? Expiry.kept() : operations.expiry(), false);
    }

    private Operation policy(Scope prefix) {
        long ageMillis = random.nextInt(3) == 0 ? 1 + random.nextInt(30) : 0;
        return new Administration.PutHistoryPolicy(
                new HistoryPolicy(prefix, VERSIONS[random.nextInt(VERSIONS.length)], ageMillis));
    }

    private Scope policyPrefix(KeyspaceView view) {
        var policies = view.historyView().policies();
        return policies.isEmpty() || random.nextInt(5) == 0
                ? prefix()
                : policies.get(random.nextInt(policies.size())).scope();
    }

    private Operation undoCommit(KeyspaceView view) {
        long revision = revision(view);
        var names = view.historyView().changesOf(revision).stream()
                .map(KeptChange::name)
                .toList();
        return new Edit.UndoCommit(revision, names.isEmpty() ? List.of(name(view)) : names);
    }

    private Edit.Transfer importing(KeyspaceView view) {
        var namespace = operations.namespace();
        var items = new TreeMap<Key, Edit.Item>();
        for (int left = random.nextInt(6); left > 0; left--) {
            var key = operations.key();
            items.put(
                    key,
                    view.get(namespace, key)
                            .filter(entry -> random.nextBoolean())
                            .map(entry -> new Edit.Item(key, entry.value(), entry.tags(), Expiry.kept()))
                            .orElseGet(() ->
                                    new Edit.Item(key, operations.value(), operations.tags(), operations.expiry())));
        }
        var prune = Optional.of(operations.prefix()).filter(prefix -> random.nextBoolean());
        return new Edit.Import(namespace, List.copyOf(items.values()), prune);
    }

    private Edit.Transfer copy() {
        var from = prefix();
        var to = prefix();
        return from.equals(to) ? copy() : new Edit.Copy(from, to, random.nextBoolean(), random.nextBoolean());
    }

    Scope scope(KeyspaceView view) {
        return switch (random.nextInt(4)) {
            case 0 -> prefix();
            case 1 -> policyPrefix(view);
            default -> Scope.of(name(view));
        };
    }

    Point point(KeyspaceView view) {
        return random.nextInt(3) == 0
                ? Point.ofTime(Math.max(0, view.clockMillis() - random.nextInt(80)))
                : Point.ofRevision(revision(view));
    }

    private Scope prefix() {
        return Scope.prefix(operations.namespace(), random.nextInt(3) == 0 ? "" : operations.prefix());
    }

    private EntryName name(KeyspaceView view) {
        return view.historyView()
                .changesUpTo(view.revision())
                .skip(random.nextInt(6))
                .map(KeptChange::name)
                .findFirst()
                .orElseGet(operations::at);
    }

    private long revision(KeyspaceView view) {
        return Math.max(0, view.revision() - random.nextInt(2 + random.nextInt(12)));
    }

    private long unchangedSince(KeyspaceView view) {
        return random.nextInt(5) == 0 ? revision(view) : Long.MAX_VALUE;
    }
}
