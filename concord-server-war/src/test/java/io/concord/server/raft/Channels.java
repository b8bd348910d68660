package io.concord.server.raft;

import static org.awaitility.Awaitility.await;

import io.concord.server.raft.stack.ClusterChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jgroups.JChannel;
import org.jgroups.Message;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.stack.Protocol;
import org.jgroups.stack.ProtocolStack;
import org.jgroups.util.Util;
import org.jspecify.annotations.Nullable;

/** Channels with the shipped stack, each with a block of JGroups-raft and without a Concord node. n1 to n3 are the founders. */
final class Channels<B> implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** @param block runs on the channel of this protocol */
    record Member<B>(ConcordRaft raft, B block) {
        JChannel channel() {
            return raft.getProtocolStack().getChannel();
        }

        /** Loses all messages of this kind that the protocol sends. */
        void lose(Predicate<Message> lost) throws Exception {
            var filter = new Protocol() {
                @Override
                public @Nullable Object down(Message message) {
                    return lost.test(message) ? null : down_prot.down(message);
                }
            };
            raft.getProtocolStack().insertProtocolInStack(filter, raft, ProtocolStack.Position.BELOW);
        }
    }

    private final Map<String, Member<B>> running = new LinkedHashMap<>();
    private final List<Integer> ports = TestNodes.ports(4);
    private final String name = UUID.randomUUID().toString();
    private final Path directory;
    private final Function<JChannel, B> blocks;

    Channels(Path directory, Function<JChannel, B> blocks) throws Exception {
        this.directory = directory;
        this.blocks = blocks;
        for (var id : List.of("n1", "n2", "n3")) {
            start(id);
        }
    }

    Member<B> start(String id) throws Exception {
        var raft = ClusterChannel.openWithConsensus(TestNodes.config(id, ports, name));
        raft.members(List.of("n1", "n2", "n3")).logDir(directory.toString()).maxLogSize(4_000);
        var member = new Member<>(raft, blocks.apply(raft.getProtocolStack().getChannel()));
        running.put(id, member);
        member.channel().connect(name);
        return member;
    }

    /** Stops a member without notifying the others. */
    void kill(Member<B> member) throws Exception {
        running.remove(member.raft().raftId());
        Util.shutdown(member.channel());
    }

    /** Waits until all running members follow the same leader, which has committed its log. */
    Member<B> leader() {
        return await().atMost(TIMEOUT)
                .until(() -> running.values().stream().filter(this::leadsAll).findAny(), found -> found.isPresent())
                .orElseThrow();
    }

    private boolean leadsAll(Member<B> member) {
        var raft = member.raft();
        return raft.isLeader()
                && raft.commitIndex() == raft.lastAppended()
                && running.values().stream()
                        .map(Member::raft)
                        .map(RAFT::leader)
                        .allMatch(leader -> Objects.equals(leader, raft.getAddress()));
    }

    List<Member<B>> followers() {
        var leader = leader();
        return running.values().stream()
                .filter(member -> member.raft() != leader.raft())
                .toList();
    }

    @Override
    public void close() {
        running.values().forEach(member -> member.channel().close());
    }
}
