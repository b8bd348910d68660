package io.concord.core.state;

/** Ends a lease, which removes its entries, too. */
final class LeaseEnd {
    private LeaseEnd() {}

    /** Removes the lease and its entries from the draft. Returns the number of entries. */
    static long of(StoredLease lease, Draft draft, Removal removal) {
        draft.remove(lease);
        long count = 0;
        for (var space : draft.contents().spaces()) {
            if (space.getValue().hasLeased()) {
                count += draft.entries().removeLeased(space.getKey(), lease, removal);
            }
        }
        return count;
    }
}
