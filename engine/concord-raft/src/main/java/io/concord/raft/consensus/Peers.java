package io.concord.raft.consensus;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** The other members as the leader knows them, and what a majority of the voters, including the leader, has reached. */
final class Peers {
    private final Member member;
    private final Map<String, Progress> byId = new TreeMap<>();

    Peers(Member member) {
        this.member = member;
    }

    /** Updates the list of peers: the other voters, and the learners that are connected. */
    void meet() {
        var ids = new ArrayList<>(member.membership().voterIds());
        ids.addAll(member.connected());
        ids.remove(member.self().id());
        byId.keySet().retainAll(ids);
        for (var id : ids) {
            if (!id.equals(member.self().id())) {
                byId.computeIfAbsent(id, key -> unknown());
            }
        }
    }

    /** Records that a member has sent a message. If the member has a new data directory, its progress restarts. */
    Progress hear(Envelope envelope) {
        var peer = byId.get(envelope.from());
        if (peer == null || peer.isOther(envelope.incarnation())) {
            peer = unknown();
            byId.put(envelope.from(), peer);
        }
        peer.heard(envelope.incarnation(), member.now());
        return peer;
    }

    @Nullable Progress get(String id) {
        return byId.get(id);
    }

    void forEach(BiConsumer<String, Progress> action) {
        byId.forEach(action);
    }

    /** Returns the highest index on the disk of each other member, by id. */
    Map<String, Long> matchIndices() {
        var indices = new TreeMap<String, Long>();
        byId.forEach((id, peer) -> indices.put(id, peer.matchIndex()));
        return indices;
    }

    /** Returns the index up to which all reachable members have the log, see {@link Consensus#sharedIndex}. */
    long sharedIndex() {
        return byId.entrySet().stream()
                .filter(peer -> isReachable(peer.getKey(), peer.getValue()))
                .mapToLong(peer -> peer.getValue().baseIndex())
                .filter(index -> index >= member.storage().firstIndex() - 1)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    boolean hearsMajority() {
        var heard = member.membership().reachedByMajority(voter -> isSelf(voter) ? member.now() : heardMillis(voter));
        return heard > member.now() - member.settings().electionMillis();
    }

    /** Returns the highest index that is on the disks of a majority. */
    long matchIndexOfMajority() {
        return member.membership()
                .reachedByMajority(
                        voter -> isSelf(voter) ? member.syncedIndex() : ofVoter(voter, Progress::matchIndex));
    }

    /**
     * Returns the last read round that a voter has answered. The leader itself always counts as having answered the present one.
     */
    long roundAnswered(Membership.Voter voter, long present) {
        return isSelf(voter) || !member.guards(Safeguard.CONFIRM_READS)
                ? present
                : ofVoter(voter, Progress::roundAnswered);
    }

    /** Returns whether a member can get messages: the transport is connected to it, or it has answered lately all the same. */
    boolean isReachable(String id, Progress peer) {
        return member.connected().contains(id) || isHeard(peer);
    }

    /**
     * Returns whether a voter is likely to stay reachable: the leader has heard it lately, and the transport is connected to it.
     */
    boolean isLive(Membership.Voter voter) {
        var peer = byId.get(voter.id());
        return peer != null && member.connected().contains(voter.id()) && isLiveVoter(voter.id(), peer);
    }

    /** Returns whether a member has answered lately, and with a data directory that has no vote. */
    boolean answersWithoutVote(String id) {
        var peer = byId.get(id);
        return peer != null && isHeard(peer) && !member.membership().counts(id, peer.incarnation());
    }

    /** Returns the voter with the longest log among those heard lately; null if there is none. */
    @Nullable String mostCompleteVoter() {
        return byId.entrySet().stream()
                .filter(peer -> isLiveVoter(peer.getKey(), peer.getValue()))
                .max(Comparator.comparingLong(peer -> peer.getValue().matchIndex()))
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    private Progress unknown() {
        return new Progress(member.storage().lastIndex() + 1, member.now());
    }

    private long ofVoter(Membership.Voter voter, ToLongFunction<Progress> value) {
        var peer = byId.get(voter.id());
        var counts = peer != null && member.counts(member.membership(), voter.id(), peer.incarnation());
        return counts ? value.applyAsLong(peer) : 0;
    }

    /**
     * Returns when a voter was last heard. A voter that has not answered yet counts as heard when the leader began to watch it.
     */
    private long heardMillis(Membership.Voter voter) {
        var peer = byId.get(voter.id());
        if (peer == null || (peer.incarnation() != null && !voter.matches(peer.incarnation()))) {
            return Long.MIN_VALUE;
        }
        return peer.heardMillis();
    }

    private boolean isSelf(Membership.Voter voter) {
        return voter.id().equals(member.self().id())
                && voter.matches(member.self().incarnation());
    }

    private boolean isHeard(Progress peer) {
        return peer.incarnation() != null
                && member.now() - peer.heardMillis() < member.settings().electionMillis();
    }

    private boolean isLiveVoter(String id, Progress peer) {
        return isHeard(peer) && member.membership().counts(id, peer.incarnation());
    }
}
