package io.concord.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.raft.consensus.Safeguard;
import io.concord.raft.storage.FakeDisk;
import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * Shows that the simulation finds planted bugs: {@link Safeguard}s of the algorithm that are switched off, storages that break a
 * promise or ignore checksums, and members that forget requests, so that a retry takes effect again. Bugs that need a rare order
 * of events have their own scenarios: entries of older terms in {@code ReplicationTest}, the vote in {@code ElectionTest}.
 */
class DetectionTest {
    private static final long SCHEDULES_MAX = 4_000;

    /** The planted bugs, each with the seed of a schedule that shows it. */
    static final List<Bug> BUGS = List.of(
            Bug.without(Safeguard.VOTE_ONCE, 2004),
            Bug.without(Safeguard.VOTE_FOR_COMPLETE_LOGS, 1002),
            Bug.without(Safeguard.COMMIT_VERIFIED_ONLY, 2004),
            Bug.without(Safeguard.ANSWER_COMMITTED_ONLY, 1001),
            Bug.without(Safeguard.MATCH_PREVIOUS_ENTRY, 15),
            Bug.without(Safeguard.REPLACE_CONFLICTS_ONLY, 1002),
            Bug.without(Safeguard.CONFIRM_READS, 1022),
            Bug.without(Safeguard.READ_AFTER_OWN_ENTRY, 1008),
            Bug.without(Safeguard.COUNT_KNOWN_DISKS_ONLY, 1837),
            Bug.without(Safeguard.VACATE_BEFORE_REPLACING, 11).withNewDisks(),
            Bug.without(Safeguard.CHANGE_ONE_AT_A_TIME, 2761),
            Bug.without(Safeguard.TIME_FROM_NEWEST_ENTRY, 2),
            new Bug("acknowledges before sync", 0, sound -> sound.withDisk(FakeDisk::ignoreSync)),
            new Bug("loses renamed snapshots", 0, sound -> sound.withDisk(FakeDisk::loseRenames)),
            new Bug("ignores checksums", 2052, sound -> sound.withDisk(FakeDisk::fitChecksums)),
            new Bug("forgets requests", 1006, Simulation.Plan::forgettingRequests),
            new Bug("forgets term", 1055, sound -> sound.with(FlawedStorage.FORGETS_TERM)),
            new Bug("keeps conflicts", 1001, sound -> sound.with(FlawedStorage.KEEPS_CONFLICTS)));

    record Bug(String name, long schedule, UnaryOperator<Simulation.Plan> plant) {
        static Bug without(Safeguard safeguard, long schedule) {
            return new Bug(
                    "without " + safeguard, schedule, sound -> sound.with(Simulation.Plan.SETTINGS.without(safeguard)));
        }

        Bug withNewDisks() {
            return new Bug(name, schedule, sound -> plant.apply(sound).replacingAutomatically());
        }

        boolean isShownBy(long seed) {
            try {
                Simulation.run(seed, plant.apply(Simulation.Plan.sound()));
                return false;
            } catch (AssertionError | RuntimeException e) {
                return true;
            }
        }
    }

    @ParameterizedTest
    @FieldSource("BUGS")
    void a_planted_bug_is_found(Bug bug) {
        if (!bug.isShownBy(bug.schedule())) {
            var found = otherSchedule(bug);
            assertThat(found).as("a schedule that shows the bug").isPresent();
            // A changed algorithm changes the schedules. With this seed in the list above, the next run need not
            // search.
            System.out.println("Simulation: " + bug.name() + " is now shown by schedule " + found.getAsLong());
        }
    }

    @Test
    void every_safeguard_but_one_has_a_planted_bug() {
        assertThat(BUGS)
                .extracting(Bug::name)
                .containsAll(EnumSet.complementOf(EnumSet.of(Safeguard.COMMIT_OWN_TERM_ONLY)).stream()
                        .filter(safeguard -> !LeaseSimulationTest.SAFEGUARDS.contains(safeguard))
                        .map(safeguard -> "without " + safeguard)
                        .toList());
    }

    private static OptionalLong otherSchedule(Bug bug) {
        return LongStream.rangeClosed(1, SCHEDULES_MAX)
                .parallel()
                .filter(bug::isShownBy)
                .findAny();
    }
}
