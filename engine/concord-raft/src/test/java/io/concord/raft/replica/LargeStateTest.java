package io.concord.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A state that is much larger than the shortest interval between snapshots, and than a file of the log. */
class LargeStateTest {
    private static final int STATE_BYTES = 300_000;
    private static final int ENTRY_BYTES = 900;

    private long presentBytes = STATE_BYTES;
    private final Members members =
            new Members(List.of("n1"), new SnapshotInterval(8_000, 1, () -> presentBytes), STATE_BYTES);

    @BeforeEach
    void writeFirstSnapshot() {
        members.start("n1");
        members.runUntil(members::agree);
        writeUntilSnapshot();
    }

    @Test
    void a_snapshot_is_due_when_the_log_is_as_large_as_the_last_one_also_after_a_restart() {
        assertThat(writeUntilSnapshot()).isBetween(270_000L, 310_000L);

        restart();

        assertThat(writeUntilSnapshot()).isBetween(270_000L, 310_000L);
    }

    @Test
    void a_state_that_has_shrunk_gets_its_snapshot_early() {
        presentBytes = 0;

        assertThat(writeUntilSnapshot()).isLessThan(12_000);
    }

    @Test
    void a_small_disk_gets_its_snapshots_while_they_fit() {
        var disk = members.disk("n1");
        for (int i = 0; i < 1_000; i++) {
            disk.freeBytes(STATE_BYTES * 5L / 2
                    - disk.list().stream().mapToLong(disk::size).sum());
            write();
            assertThat(members.leader().logBytes()).isLessThan(STATE_BYTES / 2);
        }

        assertThat(members.leader().warnings()).isZero();
    }

    @Test
    void the_log_is_deleted_in_small_steps_except_for_its_end() {
        writeUntilSnapshot();
        assertThat(members.leader().logBytes()).isGreaterThan(STATE_BYTES * 9 / 10);

        idle(300);

        assertThat(members.leader().logBytes()).isBetween(STATE_BYTES / 10L, STATE_BYTES / 6L);
    }

    @Test
    void a_loss_of_power_during_the_deletions_loses_no_entry() {
        for (int steps = 0; steps < 10; steps++) {
            writeUntilSnapshot();
            idle(steps);
            long applied = members.leader().status().appliedIndex();

            members.disk("n1").crash(new Random(steps));
            restart();

            assertThat(members.leader().status().appliedIndex()).isGreaterThan(applied);
        }
    }

    @Test
    void a_member_that_loads_its_snapshot_for_minutes_needs_no_second_one() {
        var joining = joinSlowly();

        writeUntilSnapshot();
        writeUntilSnapshot();
        idle(18_000);
        members.runUntil(members::agree);

        assertThat(joining.snapshotsInstalled()).isEqualTo(1);
        members.runUntil(() -> members.leader().logBytes() < STATE_BYTES / 6);
    }

    @Test
    void a_member_that_hangs_keeps_neither_the_log_nor_an_old_snapshot_on_the_leaders_disk() {
        joinSlowly();

        for (int i = 0; i < 6; i++) {
            writeUntilSnapshot();
        }

        assertThat(members.leader().logBytes()).isLessThan(2 * STATE_BYTES);
        idle(7_000);
        assertThat(members.leader().replacedSnapshotBytes()).isZero();
    }

    @Test
    void a_start_computes_no_digest_for_an_old_checkpoint() {
        members.leader().checkpoint();
        idle(1_000);
        write();

        restart();

        assertThat(members.leader().digests()).isZero();
    }

    private Members.Member joinSlowly() {
        writeUntilSnapshot();
        members.loadSnapshotsIn(180_000);
        members.start("n2");
        members.runUntil(members.member("n2")::isLoading);
        return members.member("n2");
    }

    /** Returns the size of the commands between the last snapshot and the new one. */
    private long writeUntilSnapshot() {
        long before = members.leader().status().snapshotIndex();
        members.runUntil(() -> {
            write();
            return members.leader().status().snapshotIndex() > before;
        });
        return (members.leader().status().snapshotIndex() - before) * ENTRY_BYTES;
    }

    private void write() {
        members.leader().propose(ENTRY_BYTES);
        members.step();
    }

    private void idle(int steps) {
        for (int i = 0; i < steps; i++) {
            members.step();
        }
    }

    private void restart() {
        members.kill("n1");
        members.start("n1");
        members.runUntil(members::agree);
    }
}
