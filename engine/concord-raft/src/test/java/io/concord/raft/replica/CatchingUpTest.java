package io.concord.raft.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.raft.storage.FakeDisk;
import java.io.IOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Members that return or join late and must catch up with the others. */
class CatchingUpTest {
    private static final int STATE_BYTES = 3 << 20;

    /** Before that, neither the member nor its leader knows all that was committed. */
    @Test
    void a_member_is_confirmed_once_it_has_applied_an_entry_of_its_leader() {
        var members = new Members(List.of("n1", "n2"), 1 << 20, 1);
        members.start("n1");
        members.start("n2");
        members.runUntil(members::agree);
        members.leader().propose(100);
        members.runUntil(members::agree);
        var last = members.leader().status().lastIndex();

        members.kill("n1");
        members.kill("n2");
        members.holdEntries(true);
        members.start("n1");
        members.start("n2");
        members.runUntil(members::haveLeader);

        for (var id : List.of("n1", "n2")) {
            assertThat(members.member(id).status().confirmed()).as(id).isFalse();
        }

        members.holdEntries(false);
        members.runUntil(members::agree);

        for (var id : List.of("n1", "n2")) {
            assertThat(members.member(id).status().appliedIndex()).isGreaterThan(last);
            assertThat(members.member(id).status().confirmed()).as(id).isTrue();
        }
    }

    @Test
    void a_member_without_a_leader_applies_committed_entries_and_counts_undecided_ones() {
        var members = new Members(List.of("n1", "n2"), 1 << 20, 1);
        members.start("n1");
        members.start("n2");
        members.runUntil(members::agree);
        members.leader().propose(100);
        members.step();
        members.runUntil(members::agree);
        var committed = members.leader().status().lastIndex();
        var survivor = members.leader();
        members.holdEntries(true);
        survivor.propose(100);
        survivor.propose(100);
        members.step();
        members.kill("n1");
        members.kill("n2");

        members.start(survivor.id());
        members.step();

        var status = members.member(survivor.id()).status();
        assertThat(status.appliedIndex()).isEqualTo(committed);
        assertThat(status.undecidedEntries()).isEqualTo(2);
    }

    @Test
    void paused_state_machines_cause_no_election_and_catch_up_later() {
        var members = new Members(List.of("n1", "n2"), 1 << 20, 1);
        members.start("n1");
        members.start("n2");
        members.runUntil(members::agree);
        var before = members.leader().status();

        members.pauseMachines(true);
        for (var i = 0; i < 400; i++) {
            members.leader().checkpoint();
            members.step();
        }
        assertThat(members.leader().status().appliedIndex()).isEqualTo(before.appliedIndex());

        members.pauseMachines(false);
        members.runUntil(() ->
                members.member("n1").digests() + members.member("n2").digests() + members.discardedStates() == 2 * 400);
        assertThat(members.leader().status().term()).isEqualTo(before.term());
    }

    /** A digest reads the whole state, so one for each minute of the log would take hours. */
    @Test
    void a_member_that_replays_its_log_skips_old_checkpoints() {
        var members = new Members(List.of("n1"), 1 << 20, 1);
        members.start("n1");
        members.runUntil(members::agree);
        for (var i = 0; i < 100; i++) {
            members.leader().propose(1);
            members.leader().checkpoint();
            members.runUntil(members::agree);
        }
        members.kill("n1");

        members.start("n1");
        members.runUntil(members::agree);
        for (var i = 0; i < 10; i++) {
            members.step();
        }

        assertThat(members.leader().digests()).isBetween(1, 2);
    }

    @Test
    void a_failed_snapshot_does_not_stop_the_member_and_is_retried_later() {
        var members = new Members(List.of("n1"), 2_000, 1);
        members.start("n1");
        members.runUntil(members::agree);
        var member = members.leader();
        writeUntil(members, member::writesSnapshot);

        members.disk("n1").failOnce(FakeDisk.Operation.WRITE, 0);
        members.step();
        members.step();

        assertThat(member.warnings()).isEqualTo(1);
        assertThat(member.status().snapshotIndex()).isZero();
        assertThat(member.status().snapshotFailed()).isTrue();
        writeUntil(members, () -> member.status().snapshotIndex() > 0);
        assertThat(member.warnings()).isEqualTo(1);
        assertThat(member.status().snapshotFailed()).isFalse();
    }

    @Test
    void a_member_whose_disk_is_small_creates_its_snapshots_while_they_fit() {
        var members = new Members(List.of("n1"), 20_000, 1);
        members.start("n1");
        members.disk("n1").freeBytes(30_000);
        members.runUntil(members::agree);

        writeUntil(members, () -> members.leader().status().snapshotIndex() > 0);

        assertThat(members.leader().status().snapshotIndex()).isLessThan(10);
    }

    /** Otherwise a full disk would stay full, because the snapshot that makes the log smaller needs space first. */
    @Test
    void a_snapshot_that_does_not_fit_makes_space_in_the_log() throws IOException {
        var members = new Members(List.of("n1"), 20_000, 1);
        members.start("n1");
        members.runUntil(members::agree);
        var member = members.leader();
        writeUntil(members, () -> member.status().snapshotIndex() > 0);
        assertThat(segmentsBefore(member.status().snapshotIndex(), members.disk("n1")))
                .isGreaterThan(1);

        members.disk("n1").freeBytes(0);
        writeUntil(members, () -> member.status().snapshotFailed());

        assertThat(segmentsBefore(member.status().snapshotIndex(), members.disk("n1")))
                .isLessThanOrEqualTo(1);
        members.disk("n1").freeBytes(Long.MAX_VALUE);
        writeUntil(members, () -> !member.status().snapshotFailed());
    }

    /** Returns the number of files of the log that begin at this index or before. */
    private static long segmentsBefore(long index, FakeDisk disk) throws IOException {
        return disk.list().stream()
                .filter(name -> name.endsWith(".seg"))
                .filter(name -> Long.parseLong(name.replaceAll("\\D", "")) <= index)
                .count();
    }

    @Test
    void a_member_goes_on_without_the_leaders_snapshot_until_it_fits_on_the_disk() {
        var members = new Members(List.of("n1"), 2_000, STATE_BYTES);
        members.start("n1");
        members.runUntil(members::agree);
        writeUntil(members, () -> members.leader().status().snapshotIndex() > 20);
        members.start("n2");
        var member = members.member("n2");
        members.disk("n2").freeBytes(STATE_BYTES);

        members.runUntil(() -> member.status().obstacle() != null);
        for (var i = 0; i < 3_000; i++) {
            members.step();
        }

        assertThat(member.status().obstacle())
                .startsWith("the snapshot of n1 (")
                .endsWith("it would leave less than 1572864 bytes of the disk for the log");
        assertThat(member.warnings()).isEqualTo(1);
        assertThat(members.disk("n2").list()).noneMatch(name -> name.endsWith(".tmp"));

        members.disk("n2").freeBytes(Long.MAX_VALUE);
        members.runUntil(members::agree);

        assertThat(member.status().obstacle()).isNull();
        assertThat(member.snapshotsInstalled()).isEqualTo(1);
    }

    private static void writeUntil(Members members, BooleanSupplier reached) {
        members.runUntil(() -> {
            members.leader().propose(500);
            return reached.getAsBoolean();
        });
    }

    /** While a snapshot is on its way, the log must keep the entries after it. */
    @Test
    void a_new_member_needs_one_snapshot_even_if_newer_ones_are_created_meanwhile() {
        var members = new Members(List.of("n1"), 2_000, STATE_BYTES);
        members.start("n1");
        members.runUntil(members::agree);
        for (var i = 0; i < 100; i++) {
            members.leader().propose(500);
            members.step();
        }

        members.start("n2");
        for (var i = 0; i < 200; i++) {
            members.leader().propose(500);
            members.step();
        }

        assertThat(members.member("n2").snapshotsInstalled()).isEqualTo(1);
        assertThat(members.member("n2").status().appliedIndex())
                .isGreaterThan(members.leader().status().lastIndex() - 10);
    }
}
