package io.concord.raft.consensus;

/**
 * The committed entries that this member has acknowledged and no longer has, because its disk is an old copy. Until it has them
 * again, the member does not lead, and elects no member that may lack them.
 *
 * <p>A heartbeat reports commits only as far as its receiver has acknowledged them. Such entries were synced and are never
 * truncated, so neither a crash nor a late heartbeat looks like a loss. A heartbeat that was meant for another disk with this id
 * can look like one. That does no harm, because every leader needs the committed entries.
 */
final class LostEntries {
    private final Member member;
    private long index;
    /** The term of the leader that reported the index. The term of the entry itself is unknown, but not higher. */
    private long term;

    LostEntries(Member member) {
        this.member = member;
    }

    void check(Message.Heartbeat heartbeat) {
        var lastIndex = member.storage().lastIndex();
        // An empty disk knows no cluster. It gets heartbeats for the former disk until the leader has heard it.
        if (member.cluster() == null || heartbeat.commitIndex() <= Math.max(lastIndex, index)) {
            return;
        }
        if (!exist()) {
            member.outbox()
                    .notice(
                            "this member has acknowledged entry " + heartbeat.commitIndex() + ", but its log ends at "
                                    + lastIndex
                                    + ": its data directory is an old copy or another disk. It is a learner until it has caught up");
        }
        index = heartbeat.commitIndex();
        term = member.term();
    }

    boolean exist() {
        return member.commitIndex() < index && !areIn(member.storage().lastIndex(), member.lastTerm());
    }

    /** Returns whether a log that ends with this entry certainly has the lost entries. */
    boolean areIn(long lastIndex, long lastTerm) {
        return lastTerm > term || (lastTerm == term && lastIndex >= index);
    }
}
