package io.concord.core.state;

import io.concord.core.history.ChangeKind;
import io.concord.core.history.HistoryPolicy;
import io.concord.core.history.Point;
import io.concord.core.history.Scope;
import io.concord.core.history.Version;
import io.concord.core.model.ChangeEvent;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Namespace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * The history of a naive store. It remembers every change of every key, so it can answer any question about the past. Beside that,
 * it lists the changes that the real history must keep.
 */
final class NaiveHistory {
    /** The effect of a commit on one key. */
    record Step(Version version, Optional<Entry> before, long timeMillis) {
        EntryName name() {
            return version.name();
        }

        long revision() {
            return version.point().revision();
        }
    }

    /** A change that the real history must have, with or without the version that it has replaced. */
    record Kept(Step step, boolean knowsBefore) {
        long bytes() {
            return 700
                    + step.name().key().text().length()
                    + step.version().reason().length()
                    + step.version().authorName().length()
                    + (knowsBefore ? NaiveState.bytes(step.before().orElse(null)) : 0);
        }
    }

    final List<Step> all = new ArrayList<>();

    /** In the order in which a full history drops them. */
    final List<Kept> kept = new ArrayList<>();

    final Map<Scope, HistoryPolicy> policies = new HashMap<>();
    boolean isStarted;
    int level;
    long bytesMax = 16 << 20;

    /** From level 3 on, a change of a policy concerns only its prefix. This is the revision of the last one. */
    private final Map<Scope, Long> policyChanges = new HashMap<>();

    /** The earliest clock of the writes that have changed nothing since the last change of a key. */
    private final Map<EntryName, Long> rewrittenMillis = new HashMap<>();

    /** Since this revision, no change was dropped, and below level 3 no policy has changed. */
    long completeSince;

    /** The revision of the last restore. Earlier states are unknown. */
    long restoredAt;

    NaiveHistory copy() {
        var copy = new NaiveHistory();
        copy.all.addAll(all);
        copy.kept.addAll(kept);
        copy.policies.putAll(policies);
        copy.isStarted = isStarted;
        copy.level = level;
        copy.policyChanges.putAll(policyChanges);
        copy.rewrittenMillis.putAll(rewrittenMillis);
        copy.bytesMax = bytesMax;
        copy.completeSince = completeSince;
        copy.restoredAt = restoredAt;
        return copy;
    }

    void start(long revision) {
        isStarted = true;
        for (var prefix : List.of("config/", "flags/")) {
            put(new HistoryPolicy(Scope.prefix(Namespace.DEFAULT, prefix), 100, 0), revision);
        }
    }

    /** Begins anew with the entries of a backup that has no history. */
    void restore(NaiveState state) {
        all.clear();
        rewrittenMillis.clear();
        kept.clear();
        state.entries.forEach((name, entry) -> all.add(new Step(Version.of(name, entry), Optional.empty(), 0)));
        completeSince = state.revision;
        restoredAt = state.revision;
    }

    void record(NaiveStore.RecentCommit commit, long timeMillis, String reason, String authorName) {
        var firstEvents = new TreeMap<EntryName, ChangeEvent>(Comparator.reverseOrder());
        commit.events().forEach(event -> firstEvents.putIfAbsent(new EntryName(event.namespace(), event.key()), event));
        var point = new Point(commit.revision(), commit.writtenMillis());
        firstEvents.forEach((name, event) -> {
            var after = Optional.ofNullable(commit.after().get(name));
            if (level >= 3
                    && after.isPresent()
                    && NaiveEdits.same(event.replaced(), after)
                    && isRenewed(
                            event.replaced().orElseThrow().lifetime(),
                            after.get().lifetime())) {
                rewrittenMillis.merge(name, point.millis(), Math::min);
                backdate(name);
            } else if (after.isPresent() || event.replaced().isPresent()) {
                var version = new Version(name, point, commit.author(), authorName, reason, kind(event, after), after);
                add(new Step(version, event.replaced(), timeMillis));
            }
        });
        trim();
    }

    private static boolean isRenewed(Lifetime old, Lifetime now) {
        return old.leaseId() == now.leaseId()
                && old.hasDeadline() == now.hasDeadline()
                && old.deadlineMillis() <= now.deadlineMillis();
    }

    /** Without a kept change, the time of a version is that of its last write, whose clock may be behind. */
    private void backdate(EntryName name) {
        var millis = rewrittenMillis.get(name);
        if (millis != null && keptOf(name).isEmpty()) {
            var last = stepsOf(name).get(stepsOf(name).size() - 1);
            var old = last.version();
            var point = new Point(last.revision(), Math.min(millis, old.point().millis()));
            var version =
                    new Version(name, point, old.author(), old.authorName(), old.reason(), old.kind(), old.entry());
            all.set(all.indexOf(last), new Step(version, last.before(), last.timeMillis()));
        }
    }

    private static ChangeKind kind(ChangeEvent first, Optional<Entry> after) {
        if (after.isPresent()) {
            return first.replaced().isPresent() ? ChangeKind.UPDATED : ChangeKind.CREATED;
        }
        return first instanceof ChangeEvent.EntryExpired ? ChangeKind.EXPIRED : ChangeKind.DELETED;
    }

    private void add(Step step) {
        all.add(step);
        rewrittenMillis.remove(step.name());
        if (versionsOf(step.name()) > 0) {
            var change = new Kept(step, true);
            kept.add(change);
            keep(step.name(), change.bytes() > bytesMax ? 1 : versionsOf(step.name()));
        }
    }

    void put(HistoryPolicy policy, long revision) {
        policies.put(policy.scope(), policy);
        policiesChanged(policy.scope(), revision);
    }

    void delete(Scope prefix, long revision) {
        if (policies.remove(prefix) != null) {
            policiesChanged(prefix, revision);
        }
    }

    private void policiesChanged(Scope prefix, long revision) {
        if (level >= 3) {
            policyChanges.put(prefix, revision);
        } else {
            completeSince = revision;
        }
        List.copyOf(kept)
                .forEach(one -> keep(one.step().name(), versionsOf(one.step().name())));
    }

    void tick(long timeMillis, OptionalLong share) {
        bytesMax = share.orElse(bytesMax);
        for (var one : List.copyOf(kept)) {
            long ageMillis = policyOf(one.step().name()).orElseThrow().ageMillis();
            if (ageMillis > 0 && one.step().timeMillis() + ageMillis <= timeMillis) {
                drop(one);
            }
        }
        trim();
    }

    /** Drops all versions of a key except the newest ones. */
    void keep(EntryName name, int versions) {
        while (keptOf(name).size() > versions) {
            drop(keptOf(name).get(0));
        }
        var rest = keptOf(name);
        if (versions > 0
                && rest.size() == versions
                && rest.get(0).step().before().isPresent()) {
            var oldest = rest.get(0);
            kept.set(kept.indexOf(oldest), new Kept(oldest.step(), false));
            completeSince = Math.max(completeSince, oldest.step().revision());
        }
    }

    private void trim() {
        while (bytes() > bytesMax) {
            var superseded = kept.stream()
                    .filter(one -> keptOf(one.step().name()).stream()
                            .anyMatch(later ->
                                    later.step().revision() > one.step().revision()))
                    .toList();
            boolean areMany = superseded.stream().mapToLong(Kept::bytes).sum() > bytesMax / 10;
            drop((level >= 3 && areMany ? superseded : kept).get(0));
        }
    }

    private void drop(Kept one) {
        kept.remove(one);
        backdate(one.step().name());
        completeSince = Math.max(completeSince, one.step().revision());
    }

    long bytes() {
        return kept.stream().mapToLong(Kept::bytes).sum();
    }

    List<Kept> keptOf(EntryName name) {
        return kept.stream().filter(one -> one.step().name().equals(name)).toList();
    }

    /** Returns the number of versions of a key that a user can list. */
    long countVersions(EntryName name, boolean exists) {
        var changes = keptOf(name);
        if (changes.isEmpty()) {
            return exists ? 1 : 0;
        }
        return changes.size()
                + (changes.get(0).knowsBefore()
                                && changes.get(0).step().before().isPresent()
                        ? 1
                        : 0);
    }

    int versionsOf(EntryName name) {
        return policyOf(name).map(HistoryPolicy::versions).orElse(0);
    }

    private Optional<HistoryPolicy> policyOf(EntryName name) {
        return policyOf(Scope.of(name));
    }

    private Optional<HistoryPolicy> policyOf(Scope scope) {
        return policies.values().stream()
                .filter(policy -> covers(policy.scope(), scope))
                .max(Comparator.comparingInt(policy -> policy.scope().text().length()));
    }

    private static boolean covers(Scope prefix, Scope other) {
        return prefix.namespace().equals(other.namespace()) && other.text().startsWith(prefix.text());
    }

    /** Returns whether the real history must answer a question about a point. It may answer others, too. */
    boolean owes(Scope scope, Point point) {
        if (!scope.isPrefix()
                && keptOf(scope.name()).stream().anyMatch(one -> one.step().revision() <= point.revision())) {
            return point.millis() == Long.MAX_VALUE;
        }
        return isComplete(scope, point)
                && policyOf(scope).filter(HistoryPolicy::keeps).isPresent()
                && policies.values().stream().allMatch(inner -> inner.keeps() || !covers(scope, inner.scope()));
    }

    /** Returns whether the undo of a scope takes only the keys that have a history. */
    boolean leavesOut(Scope scope) {
        return level >= 3
                && scope.text().isEmpty()
                && policies.values().stream().anyMatch(policy -> policy.keeps() && covers(scope, policy.scope()));
    }

    boolean isComplete(Scope scope, Point point) {
        return point.millis() == Long.MAX_VALUE
                && point.revision() >= completeSince
                && policyChanges.entrySet().stream()
                        .filter(change -> covers(change.getKey(), scope) || covers(scope, change.getKey()))
                        .allMatch(change -> change.getValue() <= point.revision());
    }

    List<EntryName> namesIn(Scope scope) {
        return all.stream()
                .map(Step::name)
                .filter(scope::contains)
                .distinct()
                .sorted()
                .toList();
    }

    List<Step> stepsOf(EntryName name) {
        return all.stream().filter(step -> step.name().equals(name)).toList();
    }

    /** Returns the changes of a key that follow its last change at or before a point. */
    List<Step> stepsAfter(EntryName name, Point point) {
        var steps = stepsOf(name);
        int first = steps.size();
        while (first > 0 && !steps.get(first - 1).version().point().isBy(point)) {
            first--;
        }
        return steps.subList(first, steps.size());
    }

    Optional<Entry> entryAt(EntryName name, Point point) {
        var steps = stepsOf(name);
        int done = steps.size() - stepsAfter(name, point).size();
        return done == 0 ? Optional.empty() : steps.get(done - 1).version().entry();
    }
}
