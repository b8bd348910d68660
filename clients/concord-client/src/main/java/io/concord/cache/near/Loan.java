package io.concord.cache.near;

/** The cluster's promise that an entry does not change, until the end of the holder's term or of the entry's time to live. */
record Loan(Term term, long endNanos) {
    /** The time until which the cluster certainly keeps one holder. All its loans share it. */
    static final class Term {
        volatile long endNanos;

        Term(long endNanos) {
            this.endNanos = endNanos;
        }
    }

    boolean holdsAt(long nowNanos) {
        return nowNanos - term.endNanos < 0 && nowNanos - endNanos < 0;
    }
}
