package io.concord.server.raft.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.concord.raft.consensus.Consensus;
import io.concord.raft.consensus.Envelope;
import io.concord.raft.consensus.Self;
import io.concord.raft.consensus.Settings;
import io.concord.raft.replica.ProposalOutcome;
import io.concord.raft.replica.Replica;
import io.concord.raft.replica.ReplicaStatus;
import io.concord.raft.replica.SnapshotInterval;
import io.concord.raft.replica.TimedStateMachine;
import io.concord.raft.storage.DurableStorage;
import io.concord.raft.storage.FakeDisk;
import io.concord.server.raft.node.NodeCluster;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member on its thread, with errors that stop it and errors that do not. */
class ReplicaThreadTest {
    private static final UUID INCARNATION = new UUID(1, 2);

    private final FakeDisk disk = new FakeDisk();
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();
    private final FailStop failStop = new FailStop(() -> stopped.complete(null));
    private final ReplicaThread thread = new ReplicaThread("replica-in-test", 5, index -> {}, status -> {}, failStop);
    private final Queue<ProposalOutcome> fates = new ConcurrentLinkedQueue<>();
    private final CountDownLatch finished = new CountDownLatch(1);
    private Settings settings = Settings.of(100);
    private Replica replica;

    @BeforeEach
    void start() throws IOException {
        replica = start(new Self("n1", INCARNATION, null, 1, List.of("n1")), disk, thread, envelope -> {});
        await().until(() -> replica.status().leads()
                && replica.status().appliedIndex() == replica.status().lastIndex());
    }

    @AfterEach
    void stop() {
        thread.close();
    }

    @Test
    void a_command_that_cannot_be_applied_stops_the_node_and_is_not_acknowledged() {
        propose(1);
        await().until(() -> fates.size() == 1);

        propose(PickyMachine.POISON);

        assertThat(stopped).succeedsWithin(NodeCluster.TIMEOUT);
        assertThat(failStop.reason().orElseThrow()).contains("not to be applied");
        assertThat(fates).singleElement().isInstanceOf(ProposalOutcome.Applied.class);
        assertThat(thread.offer((member, now) -> {})).isFalse();
    }

    @Test
    void a_snapshot_that_cannot_be_written_fails_and_the_node_continues() {
        propose(1);
        await().until(() -> fates.size() == 1);
        var done = new CompletableFuture<Long>();
        disk.failOnce(FakeDisk.Operation.WRITE, 0);

        thread.offer((member, now) -> member.snapshot(done));

        assertThat(done)
                .failsWithin(NodeCluster.TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("no space left on device");
        propose(2);
        await().until(() -> fates.size() == 2);
        assertThat(failStop.reason()).isEmpty();
    }

    /** The queue may fill up while a large snapshot is restored, but each view is sent only once. */
    @Test
    void a_job_that_must_not_be_lost_runs_even_if_the_queue_was_full() {
        var restored = new CountDownLatch(1);
        thread.offer((member, now) -> awaitUninterrupted(restored));
        await().until(() -> thread.waiting() == 0);
        for (var fits = true; fits; ) {
            fits = thread.offer((member, now) -> {});
        }
        await().until(() -> thread.standstillMillis() > 50);
        var taken = new CompletableFuture<Void>();

        thread.offerAlways((member, now) -> taken.complete(null));
        restored.countDown();

        assertThat(taken).succeedsWithin(NodeCluster.TIMEOUT);
        await().until(() -> thread.standstillMillis() < 50);
    }

    /** Neither thread ticks by itself, so no regular heartbeat can report the commit. */
    @Test
    void an_idle_leader_tells_its_follower_of_the_last_commit() throws IOException {
        var ids = List.of("a", "b");
        try (var leading = new ReplicaThread("a", Integer.MAX_VALUE, index -> {}, status -> {}, failStop);
                var following = new ReplicaThread("b", Integer.MAX_VALUE, index -> {}, status -> {}, failStop)) {
            var leader = start(new Self("a", INCARNATION, null, 1, ids), new FakeDisk(), leading, to(following));
            var follower = start(new Self("b", new UUID(3, 4), null, 1, ids), new FakeDisk(), following, to(leading));
            leading.offer((member, now) -> member.connected(Set.of("b"), now));
            await().atMost(NodeCluster.TIMEOUT).until(() -> {
                leading.offer((member, now) -> {
                    if (!member.status().leads()) {
                        member.tick(now);
                    }
                });
                return leader.status().leads();
            });

            leading.offer((member, now) -> member.propose(new byte[] {1}, now, fates::add));

            await().atMost(NodeCluster.TIMEOUT).until(() -> fates.size() == 1);
            var index = ((ProposalOutcome.Applied) fates.remove()).index();
            await().atMost(NodeCluster.TIMEOUT).until(() -> follower.status().appliedIndex() == index);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_command_that_takes_several_election_timeouts_causes_no_election(boolean onLeader) throws IOException {
        settings = Settings.of(400);
        var ids = List.of("a", "b");
        var changes = new ConcurrentLinkedQueue<ReplicaStatus>();
        try (var a = new ReplicaThread("a", 5, index -> {}, changes::add, failStop);
                var b = new ReplicaThread("b", 5, index -> {}, changes::add, failStop)) {
            var first = start(new Self("a", INCARNATION, null, 1, ids), new FakeDisk(), a, to(b));
            var second = start(new Self("b", new UUID(3, 4), null, 1, ids), new FakeDisk(), b, to(a));
            await().atMost(NodeCluster.TIMEOUT)
                    .until(() -> first.status().confirmed() && second.status().confirmed());
            var leading = first.status().leads() ? a : b;
            var slow = first.status().leads() == onLeader ? a : b;
            var command = new byte[] {onLeader ? PickyMachine.SLOW_ON_LEADER : PickyMachine.SLOW_ON_FOLLOWER};
            changes.clear();

            leading.offer((member, now) -> member.propose(command, now, fates::add));
            await().until(() -> slow.standstillMillis() > 3 * settings.electionMillis());
            finished.countDown();
            leading.offer((member, now) -> member.propose(new byte[] {1}, now, fates::add));

            await().until(() -> fates.size() == 2);
            assertThat(changes).isEmpty();
            assertThat(fates).hasOnlyElementsOfType(ProposalOutcome.Applied.class);
        }
    }

    private static Consumer<Envelope> to(ReplicaThread receiver) {
        return envelope -> receiver.offer((member, now) -> member.receive(envelope, now));
    }

    private Replica start(Self self, FakeDisk on, ReplicaThread running, Consumer<Envelope> wire) throws IOException {
        var storage = DurableStorage.open(
                on, new DurableStorage.Origin(self.id(), self.incarnation(), true), DurableStorage.Options.DEFAULT);
        var consensus = new Consensus(settings, self, storage, new Random(1), ReplicaThread.nowMillis());
        var host = new ReplicaHost(wire, Runnable::run, running, failStop, new MemberObserver() {});
        var started =
                new Replica(consensus, storage, new PickyMachine(), host, settings, SnapshotInterval.fixed(1 << 20), 1);
        running.start(started);
        return started;
    }

    private static void awaitUninterrupted(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void propose(int command) {
        thread.offer((member, now) -> member.propose(new byte[] {(byte) command}, now, fates::add));
    }

    /** Applies every command except one. */
    private final class PickyMachine implements TimedStateMachine {
        static final int POISON = 13;
        static final byte SLOW_ON_LEADER = 14;
        static final byte SLOW_ON_FOLLOWER = 15;

        @Override
        public byte[] apply(byte[] command, int offset, int length, boolean answers) {
            if (command[0] == POISON) {
                throw new IllegalStateException("not to be applied");
            }
            if (command[0] == (answers ? SLOW_ON_LEADER : SLOW_ON_FOLLOWER)) {
                awaitUninterrupted(finished);
            }
            return command;
        }

        @Override
        public void advance(long index, long timeMillis, int formatLevel) {}

        @Override
        public Frozen freeze(int formatLevel) {
            return new Frozen() {
                @Override
                public void writeTo(OutputStream out) throws IOException {
                    out.write(new byte[300_000]);
                }

                @Override
                public byte[] digest() {
                    return new byte[1];
                }
            };
        }

        @Override
        public void readContentFrom(DataInput in) throws IOException {
            ((InputStream) in).readAllBytes();
        }

        @Override
        public void writeContentTo(DataOutput out) throws IOException {
            freeze(1).writeTo((OutputStream) out);
        }
    }
}
