package io.concord.core.state;

import io.concord.core.history.Scope;
import io.concord.core.model.EntryName;

/**
 * The newest commits of the store without gaps, as many as the bounds allow. They are part of the state: they are the same on
 * every replica, so that a watcher can resume on any of them. Immutable.
 */
public final class RecentCommits {
    private final Bounds bounds;
    private final PersistentQueue<Commit> commits;
    private final long bytes;

    private RecentCommits(Bounds bounds, PersistentQueue<Commit> commits, long bytes) {
        this.bounds = bounds;
        this.commits = commits;
        this.bytes = bytes;
    }

    /** Returns no commits; the first one will have this revision. */
    static RecentCommits startingAt(Bounds bounds, long revision) {
        return new RecentCommits(bounds, PersistentQueue.startingAt(revision), 0);
    }

    /** Returns the revision of the oldest commit; the next revision if there is none. */
    public long oldestRevision() {
        return commits.first();
    }

    /**
     * Returns the commits from a revision on, in ascending order; none if the revision is in the future.
     *
     * @throws IllegalArgumentException if the revision is before {@link #oldestRevision}
     */
    public Iterable<Commit> from(long revision) {
        if (revision < oldestRevision()) {
            throw new IllegalArgumentException("the recent commits begin at revision " + oldestRevision() + "; "
                    + revision + " is no longer available");
        }
        return () -> commits.from(revision);
    }

    /**
     * Returns the commit of a revision.
     *
     * @throws IllegalArgumentException if it is not among the recent commits
     */
    public Commit at(long revision) {
        if (revision < commits.first() || revision >= commits.next()) {
            throw new IllegalArgumentException("there are " + commits.size() + " recent commits from revision "
                    + oldestRevision() + " on; " + revision + " is not among them");
        }
        return commits.get(revision);
    }

    /** Returns the number of commits. */
    public int size() {
        return commits.size();
    }

    /** Returns the approximate memory that the commits retain, in bytes. */
    public long bytes() {
        return bytes;
    }

    /** Adds the commit of the next revision and removes the oldest commits beyond the bounds. This may include the new one. */
    RecentCommits with(Commit commit) {
        if (commit.revision() != commits.next()) {
            throw new IllegalArgumentException(
                    "the next commit must have the revision " + commits.next() + "; this one has " + commit.revision());
        }
        var grown = new RecentCommits(bounds, commits.add(commit), bytes + commit.bytes());
        while (grown.commits.size() > bounds.commitsMax() || grown.bytes > bounds.commitBytesMax()) {
            grown = grown.withoutOldest();
        }
        return grown;
    }

    Bounds bounds() {
        return bounds;
    }

    /** Drops the newest commit that has changed an entry, and all commits before it. */
    RecentCommits without(EntryName name) {
        var scope = Scope.of(name);
        long newest = commits.next() - 1;
        while (newest >= oldestRevision()
                && at(newest).changes().stream()
                        .noneMatch(change -> change.events(scope).hasNext())) {
            newest--;
        }
        var rest = startingAt(bounds, newest + 1);
        for (var commit : from(newest + 1)) {
            rest = rest.with(commit);
        }
        return rest;
    }

    private RecentCommits withoutOldest() {
        return new RecentCommits(
                bounds, commits.withoutOldest(), bytes - commits.oldest().bytes());
    }

    Iterable<Commit> all() {
        return from(oldestRevision());
    }
}
