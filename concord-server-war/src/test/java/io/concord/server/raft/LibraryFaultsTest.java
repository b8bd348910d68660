package io.concord.server.raft;

import static io.concord.server.raft.Channels.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.protocols.SHARED_LOOPBACK_PING;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.raft.blocks.ReplicatedStateMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Shows why Concord does not use the library's own {@link RAFT}: its reads commit the leader's log without a majority. These tests
 * assert the faults, so they fail when a new version of JGroups-raft has mended them.
 */
@Tag("long")
class LibraryFaultsTest {
    private static final List<String> IDS = List.of("a", "b", "c");

    /** The members other than {@link #cutOff}. */
    private final List<ReplicatedStateMachine<String, String>> others = new ArrayList<>();

    private ReplicatedStateMachine<String, String> cutOff;

    @BeforeEach
    void writeAndCutOffTheLeader() throws Exception {
        var name = UUID.randomUUID().toString();
        for (var id : IDS) {
            var raft = new RAFT()
                    .raftId(id)
                    .members(IDS)
                    .logClass(InMemoryLog.class.getName())
                    .logPrefix(name + id);
            var channel = new JChannel(
                    new SHARED_LOOPBACK(),
                    new DISCARD(),
                    new SHARED_LOOPBACK_PING(),
                    new NAKACK2(),
                    new UNICAST3(),
                    new GMS(),
                    new ELECTION(),
                    raft);
            others.add(new ReplicatedStateMachine<>(channel));
            channel.connect(name);
        }
        cutOff = leader();
        cutOff.put("colour", "old");
        await().atMost(TIMEOUT).until(() -> others.stream().allMatch(member -> member.size() == 1));
        others.removeIf(member -> member == cutOff);
        cutOff.channel().stack().<DISCARD>findProtocol(DISCARD.class).discardAll(true);
    }

    @AfterEach
    void stop() {
        others.forEach(member -> member.channel().close());
        cutOff.channel().close();
    }

    @Test
    void the_library_loses_an_acknowledged_write() throws Exception {
        var write = new FutureTask<>(() -> cutOff.put("colour", "new"));
        new Thread(write).start();
        await().atMost(TIMEOUT).until(() -> cutOff.lastApplied() > cutOff.commitIndex());

        cutOff.get("colour");

        assertThat(write).as("the write without a majority").succeedsWithin(TIMEOUT);
        assertThat(nextLeader().put("colour", "newest"))
                .as("the value after the write")
                .isEqualTo("old");
    }

    @Test
    void the_library_answers_a_read_with_an_overwritten_value() throws Exception {
        nextLeader().put("colour", "new");

        assertThat(cutOff.get("colour")).isEqualTo("old");
    }

    /** Does what failure detection would do: the others get a view without the leader. */
    private ReplicatedStateMachine<String, String> nextLeader() {
        var addresses =
                others.stream().map(member -> member.channel().getAddress()).toList();
        var view =
                new View(addresses.get(0), cutOff.channel().view().getViewId().getId() + 1, addresses);
        for (var i = others.size() - 1; i >= 0; i--) {
            others.get(i).channel().stack().<GMS>findProtocol(GMS.class).installView(view);
        }
        return leader();
    }

    private ReplicatedStateMachine<String, String> leader() {
        return await().atMost(TIMEOUT)
                .until(
                        () -> others.stream()
                                .filter(member -> raft(member).role().equals("Leader"))
                                .findAny(),
                        found -> found.isPresent())
                .orElseThrow();
    }

    private static RAFT raft(ReplicatedStateMachine<String, String> member) {
        return member.channel().stack().findProtocol(RAFT.class);
    }
}
