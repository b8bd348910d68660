package io.concord.server.raft.member;

import io.concord.server.raft.peers.PeerMessage;
import java.util.Map;
import java.util.function.Consumer;

/** Learns what happens to a {@link RaftMember}. It runs on the threads of the replica and of JGroups, so it must not wait. */
public interface MemberObserver {
    /** The member has applied more entries. */
    default void applied() {}

    /** A command took this long from the leader's log until it was applied. Only the leader reports it. */
    default void committed(long nanos) {}

    /** Receives the digest of the state after the checkpoint at an index. */
    default void digest(long index, byte[] digest) {}

    default void snapshotCreated(long index) {}

    default void snapshotInstalled(long index, String from) {}

    /** Receives the other members in the view, with the highest format level that each reads. */
    default void connected(Map<String, Integer> formatLevels) {}

    /** Receives a message of another member that is neither a command nor its answer. */
    default void received(PeerMessage message, Consumer<PeerMessage> reply) {}
}
