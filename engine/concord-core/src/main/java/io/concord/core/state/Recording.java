package io.concord.core.state;

import io.concord.core.history.ChangeKind;
import io.concord.core.history.KeptChange;
import io.concord.core.history.Point;
import io.concord.core.history.Stamp;
import io.concord.core.history.StoredPolicy;
import io.concord.core.model.ChangeEvent;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Limits;
import java.util.ArrayList;
import java.util.Optional;
import java.util.TreeMap;

/** Adds the changes of one commit to the history. A key that the commit has changed twice gets one change. */
final class Recording {
    private final History before;
    private final TreeMap<EntryName, Touched> touched = new TreeMap<>();
    private long keptEvents;

    /** @param before the entry before the first event of its key */
    private record Touched(Optional<Entry> before, boolean hasExpired) {}

    private Recording(History before) {
        this.before = before;
    }

    /**
     * Returns the history with a commit.
     *
     * @param after the contents after the commit
     */
    static History of(History before, Commit commit, Draft.Moment moment, Contents after) {
        // Most commits change no key with a policy, and must not pay for the history.
        for (var change : commit.changes()) {
            if (mayBeKept(change, before.policies())) {
                return new Recording(before).with(commit, moment, after);
            }
        }
        return before;
    }

    private static boolean mayBeKept(Change change, Policies policies) {
        return !(change instanceof Change.Single single)
                || policies.keeping(
                                single.event().namespace(), single.event().key().text())
                        != null;
    }

    private History with(Commit commit, Draft.Moment moment, Contents after) {
        var concerned = new ArrayList<StoredPolicy>();
        for (var stored : before.policies().ascending()) {
            if (stored.policy().keeps() && collect(commit, stored)) {
                concerned.add(stored);
            }
        }
        var point = new Point(commit.revision(), commit.writtenMillis());
        var retention = new Retention(before);
        if (keptEvents > Limits.HISTORY_COMMIT_CHANGES_MAX) {
            concerned.forEach(stored -> retention.forget(stored, point));
            return retention.finish();
        }
        touched.entrySet().removeIf(one -> one.getValue().before().isEmpty() && after.get(one.getKey()) == null);
        long size = commit.size() - keptEvents + touched.size();
        var stamp = new Stamp(point, moment.timeMillis(), commit.author(), moment.reason(), size);
        touched.forEach((name, one) -> retention.add(change(name, one, stamp, after.get(name) != null)));
        return retention.finish();
    }

    /** Collects the events of a policy, up to the limit. Returns whether there are any. */
    private boolean collect(Commit commit, StoredPolicy stored) {
        boolean found = false;
        for (var change : commit.changes()) {
            var events = change.events(stored.scope());
            while (events.hasNext() && !(found && keptEvents > Limits.HISTORY_COMMIT_CHANGES_MAX)) {
                var event = events.next();
                var name = new EntryName(event.namespace(), event.key());
                if (stored.equals(before.policies().keeping(name))) {
                    found = true;
                    keptEvents++;
                    touched.putIfAbsent(name, new Touched(event.replaced(), event instanceof ChangeEvent.EntryExpired));
                }
            }
        }
        return found;
    }

    private KeptChange change(EntryName name, Touched one, Stamp stamp, boolean exists) {
        var removal = one.hasExpired() ? ChangeKind.EXPIRED : ChangeKind.DELETED;
        var write = one.before().isPresent() ? ChangeKind.UPDATED : ChangeKind.CREATED;
        var lifetime = one.before().map(Entry::lifetime).orElse(Lifetime.FOREVER);
        long leftMillis =
                lifetime.hasDeadline() ? Math.max(0, lifetime.deadlineMillis() - stamp.timeMillis()) : Lifetime.NEVER;
        return new KeptChange(
                name,
                stamp,
                exists ? write : removal,
                one.before(),
                Past.unchangedSince(before, name, one.before()).orElseThrow(),
                one.hasExpired() ? 0 : leftMillis);
    }
}
