package io.concord.core.linearizability;

/**
 * The answer that a client got. Revisions are at least 1. A <em>store revision</em> is the revision of the whole store to which
 * the answer refers; 0 if the client does not know it.
 */
public sealed interface Result {

    /** A read found an entry that was last written with {@code revision}. */
    record Found(String value, long revision, long storeRevision) implements Result {
        @Override
        public String toString() {
            return "'" + value + "' of revision " + revision + at(storeRevision);
        }
    }

    /** A read found no entry. */
    record Absent(long storeRevision) implements Result {
        @Override
        public String toString() {
            return "absent" + at(storeRevision);
        }
    }

    /** A put was applied with {@code revision}. */
    record Written(long revision) implements Result {
        @Override
        public String toString() {
            return "written as revision " + revision;
        }
    }

    /** A delete was applied. If the entry existed, {@code revision} is that of the delete, otherwise the store revision. */
    record Deleted(boolean existed, long revision) implements Result {
        @Override
        public String toString() {
            return existed ? "deleted as revision " + revision : "nothing to delete" + at(revision);
        }
    }

    /** The precondition of a write did not hold. The entry has {@code entryRevision}, or does not exist if that is 0. */
    record PreconditionFailed(long entryRevision, long storeRevision) implements Result {
        @Override
        public String toString() {
            return "precondition failed, the entry is "
                    + (entryRevision == 0 ? "absent" : "of revision " + entryRevision) + at(storeRevision);
        }
    }

    /**
     * The operation may have happened or not, at any time between its invocation and {@link Operation#returned()}, which is
     * {@link Operation#NEVER} if there is no deadline.
     */
    record Unknown() implements Result {
        @Override
        public String toString() {
            return "unknown";
        }
    }

    /** The operation certainly has no effect: it was refused before it was tried, or no node could serve it. */
    record NotApplied() implements Result {
        @Override
        public String toString() {
            return "not applied";
        }
    }

    private static String at(long storeRevision) {
        return storeRevision == 0 ? "" : ", seen at revision " + storeRevision + " of the store";
    }
}
