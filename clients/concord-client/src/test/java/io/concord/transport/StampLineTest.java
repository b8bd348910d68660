package io.concord.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StampLineTest {
    private final StampLine line = new StampLine();

    @Test
    void a_tick_lies_between_two_stamps_of_the_log() {
        long before = line.of(7);
        long tick = line.tick();
        long after = line.of(8);

        assertThat(tick).isStrictlyBetween(before, after);
        assertThat(line.of(7)).isEqualTo(before);
        assertThat(line.inLog(tick)).isEqualTo(7);
        assertThat(line.inLog(after)).isEqualTo(8);
    }

    /** An invalidation must not move before a load, and a load not behind an invalidation. */
    @Test
    void forgotten_ticks_only_refuse_more_loads() {
        var random = new Random(1);
        var first = new TreeMap<Long, Long>();
        for (long stamp = 1; stamp < 5_000; stamp++) {
            first.put(stamp, line.of(stamp));
            for (int ticks = random.nextInt(3); ticks > 0; ticks--) {
                assertThat(line.tick()).isEqualTo(line.newest(stamp));
            }
        }

        first.forEach((stamp, onLine) -> {
            assertThat(line.of(stamp)).isGreaterThanOrEqualTo(onLine);
            assertThat(line.inLog(onLine)).isLessThanOrEqualTo(stamp);
        });
        assertThat(line.inLog(first.lastEntry().getValue())).isEqualTo(first.lastKey());
    }
}
