package io.concord.client.internal.locks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Drives three clients through random calls, cancellations, pauses, cuts, lost answers, slow or throwing callbacks and closes. The
 * locks, leases and candidates are the real ones; only time, threads and the cluster are simulated.
 */
@Tag("random")
class LockSimulationTest {
    private static final long SEED = Long.getLong("random.seed", 1);
    private static final int SCHEDULES = Integer.getInteger("lock.simulation.schedules", 1_000);
    private static final int STEPS = 120;

    /** Longer than any time to live, time to wait and slow callback together. */
    private static final long SETTLE_MILLIS = 200_000;

    private static Witness schedule(long seed, Set<Safeguard> safeguards) {
        var time = new SimulatedTime(seed);
        var cluster = new SimulatedQueues(time);
        var witness = new Witness(time, cluster);
        int troublePercent = time.oneOf(List.of(0, 5, 20));
        var all = new ArrayList<SimulatedApplication>();
        Supplier<SimulatedApplication> starter = () -> {
            var process = new SimulatedProcess("p" + all.size(), time, cluster, troublePercent);
            all.add(new SimulatedApplication(time, process, witness, safeguards));
            return all.get(all.size() - 1);
        };
        var running = new ArrayList<>(Stream.generate(starter).limit(3).toList());

        long millis = 0;
        for (int step = 0; step < STEPS; step++) {
            millis += time.between(0, time.percent(40) ? 30 : 4_000);
            time.after(millis, () -> step(time, running, starter));
        }
        time.pass(millis + 1);

        all.forEach(application -> application.process().heal());
        for (int round = 0; round < 2; round++) {
            time.pass(SETTLE_MILLIS / 4);
            all.forEach(application -> application.process().run(0, application::finish));
        }
        time.pass(SETTLE_MILLIS);
        var newcomer = starter.get();
        newcomer.process().heal();
        for (var name : List.of(SimulatedApplication.LOCK, SimulatedApplication.ELECTION)) {
            var isFree = newcomer.probe(name);
            time.await(isFree::isDone);
            witness.require(isFree.join(), "rule 3: '" + name + "' is held, although no application wants it");
        }
        all.forEach(application ->
                application.process().warnings().forEach(line -> witness.require(!line.startsWith("DEFECT"), line)));
        witness.end();
        return witness;
    }

    private static void step(
            SimulatedTime time, List<SimulatedApplication> running, Supplier<SimulatedApplication> starter) {
        var application = time.oneOf(running);
        long pick = time.between(0, 99);
        if (pick < 4) {
            application.process().pause(time.between(1, 45_000));
        } else if (pick < 9) {
            application.process().cut(time.between(1, time.percent(50) ? 12_000 : 45_000));
        } else if (pick < 11) {
            running.set(running.indexOf(application), starter.get());
            application.process().run(0, application::closeClient);
        } else {
            application.process().run(0, application::act);
        }
    }

    @Test
    void no_application_is_told_anything_that_breaks_a_rule() {
        long locks = 0;
        long terms = 0;
        for (long seed = SEED; seed < SEED + SCHEDULES; seed++) {
            var witness = schedule(seed, EnumSet.allOf(Safeguard.class));

            assertThat(witness.violations())
                    .as("-Drandom.seed=%d -Dlock.simulation.schedules=1", seed)
                    .isEmpty();
            locks += witness.count(false);
            terms += witness.count(true);
        }
        assertThat(locks).as("locks that applications have got").isGreaterThanOrEqualTo(3L * (SCHEDULES - 1));
        assertThat(terms).as("terms of leaders").isGreaterThanOrEqualTo(3L * (SCHEDULES - 1));
    }

    @ParameterizedTest
    @CsvSource({
        "REENTER_ONLY_IF_HELD, rule 1: a reentrant tryLock reports",
        "COUNT_FROM_SENDING, was promised until",
        "NOTICE_AT_EVERY_END, has had 0 notices",
        "RELEASE_AFTER_STOP, was released before it had stopped",
        "START_AFTER_LAST_STOP, starts in the process in which",
        "WITHDRAW_UNTIL_CONFIRMED, rule 3",
        "TRIM_TTL, rule 4"
    })
    void it_finds_a_planted_bug(Safeguard missing, String violation) {
        var others = EnumSet.complementOf(EnumSet.of(missing));

        var found = LongStream.range(1, 5_000)
                .filter(seed -> schedule(seed, others).violations().stream().anyMatch(line -> line.contains(violation)))
                .findFirst();

        assertThat(found).isPresent();
    }
}
