package io.concord.server.raft;

import static io.concord.server.raft.Channels.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.concord.server.service.IndeterminateException;
import java.nio.file.Path;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.jgroups.protocols.raft.Role;
import org.jgroups.raft.RaftHandle;
import org.jgroups.raft.blocks.CounterService;
import org.jgroups.raft.blocks.ReplicatedStateMachine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The building blocks of JGroups-raft run unchanged on {@link ConcordRaft}, with three members. */
class LibraryBlocksTest {
    private static final int ENTRIES = 150;

    @TempDir
    Path directory;

    @Test
    void a_replicated_map_keeps_its_entries_when_the_leader_is_killed_and_members_come_and_go() throws Exception {
        try (var cluster = new Channels<>(directory, ReplicatedStateMachine<String, String>::new)) {
            var first = cluster.leader();
            var followers = cluster.followers();
            var roles = new CopyOnWriteArrayList<Role>();
            followers.forEach(follower -> follower.block().addRoleChangeListener(roles::add));
            assertThat(followers.get(0).block().put("colour", "red")).isNull();
            assertThat(first.block().put("colour", "green")).isEqualTo("red");
            assertThat(first.block().dumpLog()).contains("put(colour, green)");

            cluster.kill(first);
            var second = cluster.leader();
            await().atMost(TIMEOUT).until(() -> roles.contains(Role.Leader));
            assertThat(second.block().get("colour")).isEqualTo("green");

            var follower = cluster.followers().get(0);
            for (var i = 0; i < ENTRIES; i++) {
                second.block().put("key-" + i, "value-" + i);
                assertThat(follower.block().get("key-" + i)).isEqualTo("value-" + i);
            }
            second.block().snapshot();
            await().atMost(TIMEOUT).until(() -> second.block().logSize() == 0);

            var restarted = cluster.start(first.raft().raftId());
            var learner = cluster.start("n4");
            assertThat(restarted.block().get("key-0")).isEqualTo("value-0");
            assertThat(learner.block().get("colour")).isEqualTo("green");
            assertThat(learner.block().size()).isEqualTo(ENTRIES + 1);
            assertThat(learner.raft().role()).isEqualTo("Learner");

            var leader = cluster.leader().raft();
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> leader.addServer("n4").get() == null);
            leader.removeServer(first.raft().raftId()).get();
            assertThat(leader.members())
                    .hasSize(3)
                    .contains("n4")
                    .doesNotContain(first.raft().raftId());
            await().atMost(TIMEOUT).until(() -> learner.raft().role().equals("Follower"));
            await().atMost(TIMEOUT).until(() -> restarted.raft().role().equals("Learner"));
        }
    }

    @Test
    void an_increment_whose_answer_dies_with_the_leader_is_not_sent_again() throws Exception {
        try (var cluster = new Channels<>(directory, CounterService::new)) {
            var leader = cluster.leader();
            var follower = cluster.followers().get(0);
            var counter = follower.block().getOrCreateCounter("orders", 10);
            assertThat(counter.incrementAndGet()).isEqualTo(11);

            leader.lose(message -> message.getHeader(leader.raft().getId()) == null);
            var unanswered = counter.async().incrementAndGet();
            await().atMost(TIMEOUT).until(() -> counter.getLocal() == 12);
            cluster.kill(leader);

            assertThat(unanswered.toCompletableFuture())
                    .failsWithin(TIMEOUT)
                    .withThrowableThat()
                    .withRootCauseInstanceOf(IndeterminateException.class);
            cluster.leader();
            assertThat(counter.incrementAndGet()).isEqualTo(13);

            // As in the library, a command that throws fails for its caller, and the members go on.
            assertThat(follower.raft().setAsync(new byte[] {99}, 0, 1))
                    .failsWithin(TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("ArrayIndexOutOfBounds");
            assertThat(counter.incrementAndGet()).isEqualTo(14);
        }
    }

    /** {@link LibraryFaultsTest} shows what the library's own protocol does here. */
    @Test
    void a_leader_that_is_cut_off_acknowledges_no_write_and_answers_no_read() throws Exception {
        try (var cluster = new Channels<>(directory, ReplicatedStateMachine<String, String>::new)) {
            var leader = cluster.leader();
            var map = leader.block().timeout(200);
            leader.lose(message -> true);

            assertThatThrownBy(() -> map.put("colour", "red")).isInstanceOf(TimeoutException.class);
            assertThatThrownBy(() -> map.get("colour")).isInstanceOf(TimeoutException.class);
            assertThat(map.size()).isZero();
            assertThatThrownBy(() -> new RaftHandle(leader.channel(), map))
                    .hasMessageContaining("a channel of its own");
        }
    }
}
