package io.concord.core.state;

import io.concord.core.model.KeyRange;
import io.concord.core.model.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The commits for watches and cursors: the {@link RecentCommits}, and those that a {@link LargeCommit} has displaced from them.
 * A large deletion keeps only the memory that its entries had before, and releases it when the store grows again. Immutable.
 *
 * <p>Snapshots lack the displaced commits, so replicas differ in them. No command may depend on them.
 */
public final class RetainedCommits {
    private static final long LARGE_MILLIS = 60_000;
    private static final int LARGE_COMMITS_MAX = 64;

    private final RecentCommits recent;

    /** Ends where the recent commits begin. A large commit has no events here. */
    private final PersistentQueue<Commit> displaced;

    /** The oldest comes first. */
    private final List<LargeCommit> large;

    /** The memory of all commits that are not large. */
    private final long smallBytes;

    RetainedCommits(RecentCommits recent) {
        this(recent, PersistentQueue.startingAt(recent.oldestRevision()), List.of(), recent.bytes());
    }

    private RetainedCommits(
            RecentCommits recent, PersistentQueue<Commit> displaced, List<LargeCommit> large, long smallBytes) {
        this.recent = recent;
        this.displaced = displaced;
        this.large = large;
        this.smallBytes = smallBytes;
    }

    RecentCommits recent() {
        return recent;
    }

    /** Returns the revision from which all events are known. */
    public long oldestRevision() {
        return oldestRevision(commit -> true);
    }

    /** Returns the revision from which all events of some keys are known. */
    public long oldestRevision(Namespace namespace, KeyRange keys) {
        return oldestRevision(commit -> commit.mayConcern(namespace, keys));
    }

    private long oldestRevision(Predicate<LargeCommit> isNeeded) {
        long oldest = displaced.first();
        for (var commit : large) {
            if (commit.whole() == null && commit.revision() < displaced.next() && isNeeded.test(commit)) {
                oldest = commit.revision() + 1;
            }
        }
        return oldest;
    }

    /** Returns a commit from {@link #oldestRevision()} on. */
    public Commit at(long revision) {
        return revision >= displaced.next() ? recent.at(revision) : displacedAt(revision, commit -> true);
    }

    /** Returns a commit from {@link #oldestRevision(Namespace, KeyRange)} on. It may lack the events of other keys. */
    public Commit at(long revision, Namespace namespace, KeyRange keys) {
        return revision >= displaced.next()
                ? recent.at(revision)
                : displacedAt(revision, commit -> commit.mayConcern(namespace, keys));
    }

    private Commit displacedAt(long revision, Predicate<LargeCommit> isNeeded) {
        return find(large, revision)
                .filter(isNeeded)
                .map(commit -> Objects.requireNonNull(commit.whole(), "the commit is not released"))
                .orElseGet(() -> displaced.get(revision));
    }

    private static Optional<LargeCommit> find(List<LargeCommit> commits, long revision) {
        return commits.stream().filter(commit -> commit.revision() == revision).findAny();
    }

    /** Adds the commit of the next revision. {@code storeBytes} is the memory of the entries after it. */
    RetainedCommits with(Commit commit, long storeBytes, long timeMillis) {
        if (commit.bytes() < LargeCommit.BYTES_MIN) {
            return large.isEmpty()
                    ? new RetainedCommits(recent.with(commit))
                    : with(commit, large, smallBytes + commit.bytes());
        }
        long bytesMax = storeBytes + recent.bounds().commitBytesMax();
        var more = new ArrayList<>(large);
        more.add(LargeCommit.of(commit, bytesMax, timeMillis + LARGE_MILLIS));
        return with(commit, more, smallBytes);
    }

    private RetainedCommits with(Commit commit, List<LargeCommit> allLarge, long allSmallBytes) {
        var newRecent = recent.with(commit);
        var queue = displaced;
        while (queue.next() < newRecent.oldestRevision()) {
            var leaving = queue.next() == commit.revision() ? commit : recent.at(queue.next());
            queue = queue.add(find(allLarge, queue.next()).isPresent() ? leaving.withoutEvents() : leaving);
        }
        var next = new RetainedCommits(newRecent, queue, allLarge, allSmallBytes);
        while (!next.displaced.isEmpty() && next.exceedsBounds()) {
            next = next.withoutOldest();
        }
        return next;
    }

    private boolean exceedsBounds() {
        return displaced.size() + recent.size() > recent.bounds().commitsMax()
                || smallBytes > recent.bounds().commitBytesMax()
                || large.size() > LARGE_COMMITS_MAX;
    }

    private RetainedCommits withoutOldest() {
        return !large.isEmpty() && large.get(0).revision() == displaced.first()
                ? new RetainedCommits(
                        recent, displaced.withoutOldest(), List.copyOf(large.subList(1, large.size())), smallBytes)
                : new RetainedCommits(
                        recent,
                        displaced.withoutOldest(),
                        large,
                        smallBytes - displaced.oldest().bytes());
    }

    /** Releases the large commits whose time is over, or whose memory the store needs. */
    RetainedCommits released(long storeBytes, long timeMillis) {
        if (large.isEmpty()) {
            return this;
        }
        long bytes = storeBytes + largeBytes();

        var rest = new ArrayList<LargeCommit>();
        for (var commit : large) {
            bytes -= commit.bytes();
            boolean isDue = commit.whole() != null && (timeMillis >= commit.endMillis() || bytes > commit.bytesMax());
            rest.add(isDue ? commit.released() : commit);
        }
        return new RetainedCommits(recent, displaced, rest, smallBytes);
    }

    private long largeBytes() {
        return large.stream().mapToLong(LargeCommit::bytes).sum();
    }
}
