package io.concord.server.raft;

import static io.concord.server.raft.Channels.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.jgroups.JChannel;
import org.jgroups.View;
import org.jgroups.protocols.DISCARD;
import org.jgroups.protocols.DROP;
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
 * Shows why Concord does not use the library's own {@link RAFT}: its reads commit the leader's log without a majority, and its
 * replicas diverge even without a read. These tests assert the faults, so they fail when a new version of JGroups-raft has mended them.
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
                    new DROP(),
                    new ELECTION(),
                    raft);
            channel.stack().getTransport().getDiagnosticsHandler().setEnabled(false);
            others.add(new ReplicatedStateMachine<>(channel));
            channel.connect(name);
        }
        cutOff = leader();
        cutOff.put("colour", "old");
        await().atMost(TIMEOUT).until(() -> others.stream().allMatch(member -> member.size() == 1));
        others.removeIf(member -> member == cutOff);
        network(cutOff).discardAll(true);
    }

    @AfterEach
    void stop() {
        others.forEach(member -> member.channel().close());
        cutOff.channel().close();
    }

    @Test
    void the_library_loses_an_acknowledged_write() throws Exception {
        var write = appendWithoutMajority("new");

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

    /** No member calls {@code getAsync}, so a subclass that overrides it has this fault, too. */
    @Test
    void the_replicas_of_the_library_diverge_without_any_read() throws Exception {
        var refused = appendWithoutMajority("never acknowledged");
        var leader = nextLeader();
        rejoinWithLongerLog(leader);
        // The test decides when the leader resends. A resend before the commit would repair the old leader's log.
        raft(leader).resendInterval(Long.MAX_VALUE);
        withholdMulticastEntries();

        leader.put("colour", "acknowledged");
        await().atMost(TIMEOUT).until(() -> leader.commitIndex() == leader.lastApplied());
        // Sends each follower an empty append with the new commit index.
        raft(leader).flushCommitTable();
        await().atMost(TIMEOUT).until(() -> all().allMatch(member -> member.commitIndex() == leader.commitIndex()));

        assertThat(refused).failsWithin(TIMEOUT);
        for (var member : others) {
            assertThat(localColour(member)).isEqualTo("acknowledged");
        }
        assertThat(localColour(cutOff)).isEqualTo("never acknowledged");
    }

    /** Starts a write on the leader that is cut off, and waits until its log has the entry. */
    private FutureTask<String> appendWithoutMajority(String colour) {
        var write = new FutureTask<>(() -> cutOff.put("colour", colour));
        new Thread(write).start();
        await().atMost(TIMEOUT).until(() -> cutOff.lastApplied() > cutOff.commitIndex());
        return write;
    }

    /** Does what failure detection would do: the others get a view without the leader. */
    private ReplicatedStateMachine<String, String> nextLeader() {
        installView(others);
        return leader();
    }

    /** Reconnects the old leader. It reports the end of its log, and the new leader takes that for a match with its own log. */
    private void rejoinWithLongerLog(ReplicatedStateMachine<String, String> leader) {
        installView(all().toList());
        network(cutOff).discardAll(false);
        var progress = raft(leader).commitTable().get(cutOff.channel().getAddress());
        await().atMost(TIMEOUT).until(() -> progress.matchIndex() > leader.lastApplied());
    }

    /** JGroups does not order multicasts with unicasts, so a unicast can overtake a multicast that needs a retransmission. */
    private void withholdMulticastEntries() {
        var protocol = raft(cutOff).getId();
        cutOff.channel()
                .stack()
                .<DROP>findProtocol(DROP.class)
                .addUpFilter(message -> message.getDest() == null && message.getHeader(protocol) != null);
    }

    /** The first member is the coordinator. It gets the view last, because it starts an election if the leader is missing. */
    private static void installView(List<ReplicatedStateMachine<String, String>> members) {
        var addresses =
                members.stream().map(member -> member.channel().getAddress()).toList();
        var view = new View(
                addresses.get(0), members.get(0).channel().view().getViewId().getId() + 1, addresses);
        for (var i = members.size() - 1; i >= 0; i--) {
            members.get(i).channel().stack().<GMS>findProtocol(GMS.class).installView(view);
        }
    }

    private Stream<ReplicatedStateMachine<String, String>> all() {
        return Stream.concat(others.stream(), Stream.of(cutOff));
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

    /** Returns the value in the member's own map, without a request to Raft. */
    private static String localColour(ReplicatedStateMachine<String, String> member) throws Exception {
        return member.allowDirtyReads(true).get("colour");
    }

    private static DISCARD network(ReplicatedStateMachine<String, String> member) {
        return member.channel().stack().findProtocol(DISCARD.class);
    }

    private static RAFT raft(ReplicatedStateMachine<String, String> member) {
        return member.channel().stack().findProtocol(RAFT.class);
    }
}
