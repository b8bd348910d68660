package io.concord.core.state;

import io.concord.core.access.Rules;
import io.concord.core.history.Point;
import io.concord.core.model.Author;
import io.concord.core.model.Entry;
import io.concord.core.model.EntryName;
import io.concord.core.model.Key;
import io.concord.core.model.Namespace;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The state that one command is changing. The changes become visible when the draft is finished as a view; if the command is
 * refused, the draft is discarded. All changes together make one commit. Used by one thread.
 */
final class Draft {
    private final KeyspaceView before;
    private final Moment moment;
    private final DraftEntries entries;
    private Leases leases;
    private Revocations revocations;
    private Rules rules;
    private Restores restores;
    private @Nullable PendingRestore restored;
    private Tokens tokens;
    private RetainedCommits retained;
    private History history;

    Draft(KeyspaceView before, Moment moment) {
        this.before = before;
        this.moment = moment;
        this.entries = new DraftEntries(before.state(), moment);
        this.leases = before.state().leases();
        this.revocations = before.state().revocations();
        this.rules = before.rules();
        this.restores = before.state().restores();
        this.tokens = before.state().tokens();
        this.retained = before.retainedCommits();
        this.history = before.state().history();
    }

    /** Returns the state before the command. */
    KeyspaceView before() {
        return before;
    }

    /** Returns the history without the commit of this draft. */
    History history() {
        return history;
    }

    /** Returns the number of versions that the change has trimmed. Makes no commit, because no entry changes. */
    long changeHistory(Consumer<Retention> change) {
        var retention = new Retention(history);
        change.accept(retention);
        history = retention.finish();
        return retention.trimmed();
    }

    /** Drops the old values of an entry from the history and from the recent commits. Returns the number of dropped versions. */
    long purge(EntryName name) {
        retained = new RetainedCommits(retained.recent().without(name));
        return changeHistory(retention -> retention.purge(name));
    }

    /** Returns a point that no earlier commit is after, although the clocks of nodes differ. */
    Point now() {
        return new Point(revision(), Math.max(before.clockMillis(), moment.writtenMillis()));
    }

    Moment moment() {
        return moment;
    }

    Contents contents() {
        return entries.contents();
    }

    DraftEntries entries() {
        return entries;
    }

    Leases leases() {
        return leases;
    }

    /**
     * Returns a lease that the author may use. Null if the lease does not exist or belongs to another author: the author must not
     * learn which.
     */
    @Nullable StoredLease lease(long id) {
        var lease = leases.get(id);
        boolean isUsable = lease != null
                && (moment.leasePermissions().ofOthers() || lease.owner().equals(moment.author()));
        return isUsable ? lease : null;
    }

    Revocations revocations() {
        return revocations;
    }

    /** Makes no commit, because no entry changes. */
    void replace(Revocations others) {
        revocations = others;
    }

    Rules rules() {
        return rules;
    }

    /** Makes no commit, because no entry changes. */
    void replace(Rules others) {
        rules = others;
    }

    Restores restores() {
        return restores;
    }

    /** Makes no commit, because clients do not see a restore in progress. */
    void replace(Restores others) {
        restores = others;
    }

    /**
     * Replaces all contents and leases by those of a restore. Nothing may have changed in this draft before. The recent commits
     * go, so that watchers that resume from before the restore learn that those events are gone.
     */
    void restore(PendingRestore restore) {
        entries.restore(restore.contents());
        leases = restore.leases();
        history = restore.historyAfter(history, now().millis());
        retained = new RetainedCommits(
                RecentCommits.startingAt(before.state().bounds(), restore.head().revision() + 1));
        restored = restore;
    }

    /** Removes entries that have expired during a restore. No client has seen them, so only a restored history learns of it. */
    void forget(Namespace namespace, PersistentMap<Key, Entry> removed) {
        entries.forget(namespace, removed);
        if (restored != null && restored.history().isStarted()) {
            var expired = new CommitPart.ManyRemoved(namespace, removed, 0, revision(), Removal.EXPIRED);
            var commit = new Commit(revision(), Author.CONCORD, moment.writtenMillis(), List.of(expired));
            history = Recording.of(history, commit, moment, contents());
        }
    }

    Tokens tokens() {
        return tokens;
    }

    /** Makes no commit, because no entry changes. */
    void replace(Tokens others) {
        tokens = others;
    }

    /** Returns the revision of the store before the command. If the command is refused, it is also the revision after it. */
    long revisionBefore() {
        return before.revision();
    }

    /** Returns the revision of the store with the changes made so far. */
    long revision() {
        return restored == null ? entries.revision() : restored.head().revision();
    }

    void put(StoredLease lease) {
        leases = leases.put(lease);
    }

    void remove(StoredLease lease) {
        leases = leases.remove(lease.id());
    }

    /**
     * Returns the state after the command. This draft must not be changed after that.
     *
     * @param commits as {@link DraftEntries#committed} returns them
     */
    KeyspaceView finish(List<Commit> commits, RequestMemory requests, long clockMillis, long timeMillis) {
        // The clock must not be behind the time at which a restored entry was written.
        long clock = restored == null ? clockMillis : Math.max(clockMillis, restored.writtenMillis());
        long bytes = contents().memoryBytes() + restores.memoryBytes();
        var withCommit = commits.isEmpty() ? retained : retained.with(commits.get(0), bytes, timeMillis);
        return new KeyspaceView(new State(
                contents(),
                leases,
                revocations,
                rules,
                tokens,
                requests,
                withCommit.released(bytes, timeMillis),
                commits.isEmpty() ? history : Recording.of(history, commits.get(0), moment, contents()),
                revision(),
                clock,
                timeMillis,
                restores,
                entries.invalidations().current(),
                entries.loans()));
    }
}
