package io.concord.raft.consensus;

import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The memberships in a member's log, by the index of their entries. The first one is that at the beginning of the log. */
final class MembershipHistory {
    private final NavigableMap<Long, Membership> byIndex = new TreeMap<>();

    MembershipHistory(long baseIndex, Membership base) {
        reset(baseIndex, base);
    }

    /**
     * Reads the memberships in a member's log, beginning with that of its snapshot. Without a snapshot, a founder begins with all
     * founders as voters.
     */
    static MembershipHistory read(RaftStorage storage, List<String> founders, long batchBytes) {
        var snapshot = storage.snapshot();
        var history = snapshot == null
                ? new MembershipHistory(0, founders.isEmpty() ? Membership.NONE : Membership.founding(founders))
                : new MembershipHistory(snapshot.index(), MembershipCodec.decode(snapshot.membership()));
        var from = snapshot == null ? 1 : snapshot.index() + 1;
        while (from <= storage.lastIndex()) {
            var entries = storage.entries(from, storage.lastIndex(), batchBytes);
            entries.forEach(history::add);
            from += entries.size();
        }
        return history;
    }

    /** Returns the newest membership. It is in force even if it is not committed yet. */
    Membership newest() {
        return byIndex.lastEntry().getValue();
    }

    long newestIndex() {
        return byIndex.lastKey();
    }

    /** Returns the membership at an index, which must not be before the beginning of the log. */
    Membership at(long index) {
        var entry = byIndex.floorEntry(index);
        return (entry == null ? byIndex.firstEntry() : entry).getValue();
    }

    /** Returns whether a voter got its present vote by a replacement of its disk, as far as this history reaches. */
    boolean wasReplaced(String id) {
        var present = newest().voter(id);
        return byIndex.descendingMap().values().stream()
                .filter(earlier -> !earlier.voter(id).equals(present))
                .findFirst()
                .filter(earlier -> earlier.isVacant(id))
                .isPresent();
    }

    void add(Entry entry) {
        if (entry.kind() == Entry.Kind.MEMBERSHIP) {
            byIndex.put(entry.index(), MembershipCodec.decode(entry.data()));
        }
    }

    void truncateFrom(long index) {
        byIndex.tailMap(index, true).clear();
    }

    /** Forgets all memberships and begins with this one, because the log restarts. */
    void reset(long baseIndex, Membership base) {
        byIndex.clear();
        byIndex.put(baseIndex, base);
    }

    /** Replaces the memberships up to the index of a snapshot by that of the snapshot. Later ones stay. */
    void startAt(long index, Membership membership) {
        byIndex.headMap(index, true).clear();
        byIndex.put(index, membership);
    }
}
