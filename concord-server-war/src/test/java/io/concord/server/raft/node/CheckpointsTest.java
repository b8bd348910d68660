package io.concord.server.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.raft.replica.ReplicaStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The leader writes a checkpoint once a minute, unless nothing has changed. */
class CheckpointsTest {
    private ReplicaStatus.Role role = ReplicaStatus.Role.LEADER;
    private long revision = 1;
    private long stateBytes;
    private long nanos;
    private int marks;
    private final Checkpoints checkpoints = new Checkpoints(
            () -> role == ReplicaStatus.Role.LEADER, () -> revision, () -> stateBytes, () -> nanos, () -> marks++);

    @Test
    void a_checkpoint_is_written_once_a_minute_while_entries_change() {
        consider(59);
        assertThat(marks).isZero();

        consider(1);
        consider(0);
        assertThat(marks).isEqualTo(1);

        revision++;
        consider(59);
        assertThat(marks).isEqualTo(1);
        consider(1);
        assertThat(marks).isEqualTo(2);
    }

    @Test
    void no_checkpoint_is_written_if_no_entry_has_changed() {
        consider(60);

        consider(600);

        assertThat(marks).isEqualTo(1);
    }

    @Test
    void only_the_leader_writes_checkpoints_and_a_new_leader_writes_one_at_once() {
        role = ReplicaStatus.Role.FOLLOWER;
        consider(600);
        assertThat(marks).isZero();

        role = ReplicaStatus.Role.LEADER;
        consider(0);

        assertThat(marks).isEqualTo(1);
    }

    @Test
    void a_large_state_gets_its_checkpoints_less_often() {
        stateBytes = 1L << 30;

        consider(479);
        assertThat(marks).isZero();

        consider(1);
        assertThat(marks).isEqualTo(1);
    }

    private void consider(int secondsLater) {
        nanos += Duration.ofSeconds(secondsLater).toNanos();
        checkpoints.consider();
    }
}
