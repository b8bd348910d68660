package io.concord.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.ChangeEvent;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.KeyRange;
import io.concord.core.model.Lifetime;
import io.concord.core.model.Namespace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Checks that a view has the same contents and counts as the naive store, and nothing that has expired. */
record Likeness(NaiveStore naive, KeyspaceView view) {

    void check() {
        assertThat(view.revision()).isEqualTo(naive.state().revision);
        assertThat(view.clockMillis()).isEqualTo(naive.clockMillis());
        assertThat(view.timeMillis()).isEqualTo(naive.timeMillis());
        assertThat(view.requestsRemembered()).isEqualTo(naive.requestsRemembered());
        assertThat(view.requestHorizonMillis()).isEqualTo(naive.forgottenUpToMillis());
        checkEntries();
        checkNamespaces();
        checkLeases();
        assertThat(view.revocations())
                .containsExactlyElementsOf(naive.state().revocations.values());
        assertThat(view.rules().revision()).isEqualTo(naive.state().rulesRevision);
        assertThat(view.rules()).containsExactlyElementsOf(naive.state().rules.values());
        assertThat(view.tokens()).containsExactlyElementsOf(naive.state().tokens.values());
        assertThat(view.signingKeys()).isEqualTo(naive.state().keys);
        checkRecentCommits();
    }

    private void checkEntries() {
        var entries = naive.state().entries;
        for (var namespace : naive.state().namespaces.keySet()) {
            var range = view.range(namespace, KeyRange.ALL);
            assertThat(list(range)).isEqualTo(expected(entries, namespace, KeyRange.ALL));
            assertThat(range).allMatch(entry -> entry.lifetime().deadlineMillis() > view.timeMillis());
        }
        entries.forEach((name, entry) -> assertThat(view.get(name)).contains(entry));
        assertThat(view.entryCount()).isEqualTo(entries.size());
        assertThat(view.bytes())
                .isEqualTo(
                        entries.values().stream().mapToLong(NaiveState::bytes).sum());
    }

    private void checkNamespaces() {
        var state = naive.state();
        var expected =
                state.namespaces.keySet().stream().sorted().map(state::summary).toList();
        assertThat(view.namespaces()).isEqualTo(expected);
        assertThat(view.evictableBytes()).isEqualTo(state.evictableBytes());
    }

    private void checkLeases() {
        var state = naive.state();
        assertThat(view.leases())
                .containsExactlyElementsOf(state.leases.values().stream()
                        .sorted(Comparator.comparingLong(StoredLease::id))
                        .toList());
        for (var lease : view.leases()) {
            assertThat(lease.deadlineMillis()).isGreaterThan(view.timeMillis());
            assertThat(view.entriesOf(lease)).isEqualTo(state.ofLease(lease.id()));
        }
    }

    private void checkRecentCommits() {
        var commits = new ArrayList<NaiveStore.RecentCommit>();
        for (var commit : view.recentCommits().from(view.recentCommits().oldestRevision())) {
            var events = new ArrayList<ChangeEvent>();
            commit.forEach(events::add);
            assertThat(commit.size()).isEqualTo(events.size());
            commits.add(new NaiveStore.RecentCommit(
                    commit.revision(), commit.author(), commit.writtenMillis(), events, Map.of()));
        }
        assertThat(commits)
                .isEqualTo(naive.recentCommits().stream()
                        .map(past -> new NaiveStore.RecentCommit(
                                past.revision(), past.author(), past.writtenMillis(), past.events(), Map.of()))
                        .toList());
        assertThat(view.recentCommits().bytes()).isEqualTo(naive.commitBytes());
        assertThat(view.recentCommits().oldestRevision()).isEqualTo(view.revision() - commits.size() + 1);
    }

    /**
     * Compares a range now and after a revision. The latter without lifetimes, because commits do not record their changes.
     */
    void checkRange(Namespace namespace, KeyRange keys, long revision) {
        var expected = expected(naive.state().entries, namespace, keys);
        var range = view.range(namespace, keys);
        assertThat(list(range)).isEqualTo(expected);
        assertThat(range.count()).isEqualTo(expected.size());
        if (!expected.isEmpty()) {
            var first = expected.get(0).key();
            assertThat(list(range.after(first))).isEqualTo(expected.subList(1, expected.size()));
        }
        assertThat(view.rangeAt(namespace, keys, revision).map(Likeness::withoutLifetimes))
                .isEqualTo(naive.at(revision).map(entries -> withoutLifetimes(expected(entries, namespace, keys))));
    }

    private static List<Entry> expected(Map<EntryName, Entry> entries, Namespace namespace, KeyRange keys) {
        return entries.entrySet().stream()
                .filter(entry -> NaiveConditions.within(entry.getKey(), namespace, keys))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    private static List<Entry> withoutLifetimes(Iterable<Entry> entries) {
        return list(entries).stream().map(entry -> entry.with(Lifetime.FOREVER)).toList();
    }

    private static List<Entry> list(Iterable<Entry> entries) {
        var list = new ArrayList<Entry>();
        entries.forEach(list::add);
        return list;
    }
}
