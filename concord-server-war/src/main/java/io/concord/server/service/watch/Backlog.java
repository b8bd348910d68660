package io.concord.server.service.watch;

import java.util.Arrays;

/**
 * The revisions that a watcher has yet to receive. Up to 64 are kept exactly; beyond that, the watcher must search all
 * recent commits. The size is fixed, so that adding revisions never waits for the watcher.
 */
final class Backlog {
    static final int EXACT_MAX = 64;

    /** The content of a backlog when it was taken: either the exact revisions, ascending, or the order to search the recent commits. */
    static final class Taken {
        static final Taken NOTHING = new Taken(false, new long[0]);

        private final boolean everything;
        private final long[] revisions;

        private Taken(boolean everything, long[] revisions) {
            this.everything = everything;
            this.revisions = revisions;
        }

        boolean isEmpty() {
            return !everything && revisions.length == 0;
        }

        boolean everything() {
            return everything;
        }

        int count() {
            return revisions.length;
        }

        long revision(int i) {
            return revisions[i];
        }
    }

    private final long[] revisions = new long[EXACT_MAX];
    private int count;

    // A new watcher first searches the recent commits from the revision that it asked for.
    private boolean everything = true;

    /** Adds revisions in ascending order. The first one may equal the last one added before. */
    synchronized void add(long... more) {
        if (everything) {
            return;
        }
        int from = count > 0 && more.length > 0 && revisions[count - 1] == more[0] ? 1 : 0;
        int added = more.length - from;
        if (count + added > EXACT_MAX) {
            everything = true;
        } else {
            System.arraycopy(more, from, revisions, count, added);
            count += added;
        }
    }

    synchronized void addEverything() {
        everything = true;
    }

    synchronized Taken take() {
        var taken = new Taken(everything, Arrays.copyOf(revisions, everything ? 0 : count));
        everything = false;
        count = 0;
        return taken;
    }
}
