package io.concord.core.state;

import io.concord.core.command.Edit;
import io.concord.core.command.Fingerprint;
import io.concord.core.format.Sha256;
import io.concord.core.history.Point;
import io.concord.core.history.Scope;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Expiry;
import io.concord.core.model.Namespace;
import io.concord.core.operation.Refusal;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;

/**
 * Checks that the source and the target of a transfer are as its dry run has seen them. An entry has the revision of its last
 * write. A deletion shows in the recent commits, in the history, or in the checksum.
 */
final class DryRunCheck {
    private final KeyspaceView view;
    private final Edit.Transfer transfer;
    private final List<Scope> scopes;

    DryRunCheck(KeyspaceView view, Edit.Transfer transfer) {
        this.view = view;
        this.transfer = transfer;
        this.scopes = transfer.scopes();
    }

    /** Returns why the dry run with this revision and checksum no longer holds; empty if it does. */
    Optional<Refusal> refusal(long revision, OptionalLong checksum) {
        var point = new Point(revision, 0);
        var first = scopes.isEmpty() ? Scope.prefix(Namespace.DEFAULT, "") : scopes.get(0);
        if (revision > view.revision()) {
            return refused(Refusal.Obstacle.UNVERIFIABLE, first, point);
        }
        boolean isRecent = revision + 1 >= view.recentCommits().oldestRevision();
        var change = isRecent ? inRecentCommits(revision) : inEntriesAndHistory(revision);
        if (change.isPresent()) {
            return change;
        }
        if (checksum.isPresent()) {
            return checksum.getAsLong() == checksum()
                    ? Optional.empty()
                    : refused(Refusal.Obstacle.OTHER_CHECKSUM, first, point);
        }
        return scopes.stream()
                .filter(scope -> !isRecent
                        && view.historyView()
                                .gap(scope, Point.ofRevision(revision))
                                .isPresent())
                .findFirst()
                .flatMap(scope -> refused(Refusal.Obstacle.UNVERIFIABLE, scope, point));
    }

    private Optional<Refusal> inRecentCommits(long revision) {
        var prefixes = scopes.stream().filter(Scope::isPrefix).toList();
        var names = new TreeSet<>(scopes.stream()
                .filter(scope -> !scope.isPrefix())
                .map(Scope::name)
                .toList());
        for (var commit : view.recentCommits().from(revision + 1)) {
            for (var event : commit) {
                var name = new EntryName(event.namespace(), event.key());
                if (names.contains(name) || prefixes.stream().anyMatch(prefix -> prefix.contains(name))) {
                    return stale(name, new Point(commit.revision(), commit.writtenMillis()));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Refusal> inEntriesAndHistory(long revision) {
        for (var scope : scopes) {
            for (var entry : entries(scope)) {
                if (entry.revision() > revision) {
                    return stale(new EntryName(scope.namespace(), entry.key()), Point.of(entry));
                }
            }
            for (var ofKey : view.state().history().in(scope)) {
                var newest = ofKey.getValue().last();
                if (newest.revision() > revision) {
                    return stale(newest.name(), newest.stamp().point());
                }
            }
        }
        return Optional.empty();
    }

    /** Returns a hash of the transfer and of the entries in its scopes. Members compare it, so its input must never change. */
    long checksum() {
        var digest = Sha256.newDigest();
        var numbers = ByteBuffer.allocate(3 * Long.BYTES);
        var request = Fingerprint.of(transfer instanceof Edit.Import entries ? repeatable(entries) : transfer);
        digest.update(
                numbers.putLong(request.high()).putLong(defaultTtlMillis()).flip());
        for (var scope : scopes) {
            for (var entry : entries(scope)) {
                numbers.clear()
                        .putLong(entry.revision())
                        .putLong(entry.lifetime().deadlineMillis());
                digest.update(numbers.putLong(entry.lifetime().leaseId()).flip());
            }
        }
        return ByteBuffer.wrap(digest.digest()).getLong();
    }

    /** Leaves out the order of the entries and the lengths of their times to live, which a client computes from an export and its clock. */
    private static Edit.Import repeatable(Edit.Import entries) {
        var items = entries.items().stream()
                .sorted(Comparator.comparing(Edit.Item::key))
                .map(item -> item.expiry() instanceof Expiry.After
                        ? new Edit.Item(item.key(), item.value(), item.tags(), Expiry.after(1_000))
                        : item);
        return new Edit.Import(entries.namespace(), items.toList(), entries.prune());
    }

    private long defaultTtlMillis() {
        var space = transfer instanceof Edit.Import entries
                ? view.state().contents().space(entries.namespace())
                : null;
        return space == null ? 0 : space.settings().defaultTtlMillis();
    }

    private Iterable<Entry> entries(Scope scope) {
        return scope.isPrefix()
                ? view.range(scope.namespace(), scope.keys())
                : view.get(scope.name()).stream().toList();
    }

    private Optional<Refusal> stale(EntryName name, Point point) {
        return refused(Refusal.Obstacle.STALE, Scope.of(name), point);
    }

    private Optional<Refusal> refused(Refusal.Obstacle obstacle, Scope scope, Point point) {
        return Optional.of(view.historyView().refusal(obstacle, scope, point));
    }
}
