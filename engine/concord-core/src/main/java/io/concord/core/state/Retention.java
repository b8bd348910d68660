package io.concord.core.state;

import io.concord.core.history.HistoryPolicy;
import io.concord.core.history.KeptChange;
import io.concord.core.history.Point;
import io.concord.core.history.Scope;
import io.concord.core.history.StoredPolicy;
import io.concord.core.model.EntryName;
import io.concord.core.model.Limits;
import java.util.ArrayList;
import java.util.Objects;

/**
 * A {@link History} that one command is changing. It keeps the history within its policies and its share of memory. Only the
 * oldest change of a key is ever dropped. When the last one goes, the horizon of its policy moves up to it. Used by one thread.
 */
final class Retention {
    /** Maximum number of changes that one tick drops for their age. */
    private static final int EXPIRE_AT_ONCE_MAX = 2_000;

    private final boolean isStarted;
    private Policies policies;
    private PersistentMap<EntryName, PersistentMap<Long, KeptChange>> byName;
    private PersistentMap<History.Position, KeptChange> newestFirst;
    private PersistentMap<History.Position, EntryName> byDeadline;
    private long bytes;
    private long bytesMax;

    Retention(History before) {
        this.isStarted = before.isStarted();
        this.policies = before.policies();
        this.byName = before.byName();
        this.newestFirst = before.newestFirst();
        this.byDeadline = before.byDeadline();
        this.bytes = before.bytes();
        this.bytesMax = before.bytesMax();
    }

    /** Returns the history, without the oldest changes that exceed its share of memory. */
    History finish() {
        while (bytes > bytesMax) {
            dropOldest(newestFirst.last().name());
        }
        return current();
    }

    private History current() {
        return new History(isStarted, policies, byName, newestFirst, byDeadline, bytes, bytesMax);
    }

    void limit(long otherBytesMax) {
        bytesMax = otherBytesMax;
    }

    /** Adds the newest change of a key. Returns false if no policy keeps it, or if the key has a newer one. */
    boolean add(KeptChange change) {
        var stored = policies.keeping(change.name());
        var changes = of(change.name());
        if (stored == null || (!changes.isEmpty() && changes.last().revision() >= change.revision())) {
            return false;
        }
        insert(change, stored.policy());
        trim(change.name(), stored.policy().versions());
        return true;
    }

    /** Drops all versions of a key except the newest ones, at least one. */
    void trim(EntryName name, int versions) {
        while (of(name).size() > versions) {
            dropOldest(name);
        }
        var changes = of(name);
        if (changes.size() == versions && changes.first().before().isPresent()) {
            var policy = policyOf(name).policy();
            remove(changes.first(), policy);
            insert(changes.first().withoutBefore(), policy);
        }
    }

    /** Drops the changes that have reached the age of their policy at this time of the cluster. */
    void expire(long timeMillis) {
        for (int i = 0;
                i < EXPIRE_AT_ONCE_MAX
                        && !byDeadline.isEmpty()
                        && byDeadline.key(0).number() <= timeMillis;
                i++) {
            dropOldest(byDeadline.first());
        }
    }

    /** Drops all changes of a policy, whose history then begins at this point. */
    void forget(StoredPolicy stored, Point now) {
        for (var ofKey : current().in(stored.scope())) {
            if (policyOf(ofKey.getKey()).scope().equals(stored.scope())) {
                ofKey.getValue().forEach(change -> remove(change.getValue(), stored.policy()));
            }
        }
        policies = policies.with(new StoredPolicy(stored.policy(), now));
    }

    /** Adds or replaces a policy. Its history begins now, unless a policy has kept that of its keys so far. */
    void put(HistoryPolicy policy, Point now) {
        var scope = policy.scope();
        var before = policies.keeping(scope.namespace(), scope.text());
        change(scope, policies.with(new StoredPolicy(policy, before == null ? now : before.horizon())));
    }

    /** Adds a policy of a snapshot or a backup. Returns false if its prefix has one, or if there are changes or too many. */
    boolean restore(StoredPolicy stored) {
        boolean fits = byName.isEmpty()
                && !policies.has(stored.scope())
                && policies.ascending().size() < Limits.HISTORY_POLICIES_MAX;
        if (fits) {
            policies = policies.with(stored);
        }
        return fits;
    }

    /** Removes a policy that exists. Its keys fall to the policy with the next shorter prefix. */
    void delete(Scope prefix, Point now) {
        var deleted = policies.keeping(prefix.namespace(), prefix.text());
        var rest = policies.without(prefix);
        var outer = rest.over(prefix.namespace(), prefix.text());
        var horizon = deleted == null ? now : deleted.horizon();
        change(
                prefix,
                outer == null
                        ? rest
                        : rest.with(
                                new StoredPolicy(outer.policy(), outer.horizon().orLater(horizon))));
    }

    /** Takes the changes below a prefix out, and adds them again under other policies. */
    private void change(Scope prefix, Policies others) {
        var moved = new ArrayList<KeptChange>();
        current().in(prefix).forEach(ofKey -> ofKey.getValue().forEach(change -> moved.add(change.getValue())));
        moved.forEach(change -> remove(change, policyOf(change.name()).policy()));
        policies = others;
        moved.forEach(this::add);
    }

    private void dropOldest(EntryName name) {
        var stored = policyOf(name);
        var changes = of(name);
        remove(changes.first(), stored.policy());
        var point = changes.first().stamp().point();
        if (changes.size() == 1 && !point.isBy(stored.horizon())) {
            policies = policies.with(
                    new StoredPolicy(stored.policy(), stored.horizon().orLater(point)));
        }
    }

    private void insert(KeptChange change, HistoryPolicy policy) {
        byName = byName.put(change.name(), of(change.name()).put(change.revision(), change));
        newestFirst = newestFirst.put(History.Position.of(change.revision(), change.name()), change);
        if (policy.ageMillis() > 0) {
            byDeadline = byDeadline.put(deadline(change, policy), change.name());
        }
        bytes += History.bytesOf(change);
    }

    private void remove(KeptChange change, HistoryPolicy policy) {
        var rest = of(change.name()).remove(change.revision());
        byName = rest.isEmpty() ? byName.remove(change.name()) : byName.put(change.name(), rest);
        newestFirst = newestFirst.remove(History.Position.of(change.revision(), change.name()));
        if (policy.ageMillis() > 0) {
            byDeadline = byDeadline.remove(deadline(change, policy));
        }
        bytes -= History.bytesOf(change);
    }

    private static History.Position deadline(KeptChange change, HistoryPolicy policy) {
        return new History.Position(change.stamp().timeMillis() + policy.ageMillis(), change.name(), change.revision());
    }

    private PersistentMap<Long, KeptChange> of(EntryName name) {
        return current().of(name);
    }

    private StoredPolicy policyOf(EntryName name) {
        return Objects.requireNonNull(policies.keeping(name), "a kept change has a policy");
    }
}
