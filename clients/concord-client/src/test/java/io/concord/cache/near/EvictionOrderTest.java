package io.concord.cache.near;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EvictionOrderTest {
    private final EvictionOrder<Entry> order = new EvictionOrder<>();
    private final Map<Integer, Entry> entries = new HashMap<>();
    private final Random random = new Random(1);
    private int places = 1_000;

    private static final class Entry extends EvictionOrder.Item {
        Entry(int key) {
            super(key);
        }
    }

    @ParameterizedTest
    @CsvSource({"10000, 10100, 97", "1000, 1000, 100", "1000, 1500, 65", "1000, 8000, 12", "100, 110, 85", "5, 6, 60"})
    void a_loop_hits_in_nearly_all_places(int size, int keys, int percentMin) {
        places = size;
        loop(keys, 2);

        assertThat(loop(keys, 4)).isGreaterThanOrEqualTo(percentMin);
    }

    @ParameterizedTest
    @CsvSource({"800, 100", "1010, 97", "5000, 19"})
    void a_loop_replaces_the_keys_that_were_popular_before(int keys, int percentMin) {
        percentOfHits(20_000, i -> popularKey());
        loop(keys, 9);

        assertThat(loop(keys, 2)).isGreaterThanOrEqualTo(percentMin);
    }

    @Test
    void a_loop_may_read_each_key_twice() {
        assertThat(percentOfHits(40_000, i -> i / 2 % 1_100)).isGreaterThan(90);
    }

    @Test
    void a_loop_keeps_its_hits_among_other_reads() {
        assertThat(percentOfHits(40_000, i -> i % 4 == 0 ? popularKey() : (i - i / 4) % 1_000))
                .isGreaterThan(70);
    }

    @Test
    void a_loop_hits_again_after_all_its_entries_have_expired() {
        loop(1_010, 5);

        IntStream.range(0, 1_010).forEach(this::invalidate);
        loop(1_010, 1);

        assertThat(loop(1_010, 1)).isGreaterThan(96);
    }

    @Test
    void a_cache_that_has_grown_learns_a_longer_loop() {
        places = 10;
        loop(20, 1);

        places = 1_000;
        loop(1_010, 9);

        assertThat(loop(1_010, 1)).isGreaterThan(97);
    }

    @Test
    void the_window_grows_after_a_loop_when_keys_are_read_again_soon() {
        loop(1_100, 5);
        IntUnaryOperator twoReadsOfEachKey = i -> 10_000 + i / 2 - i % 2 * 30;

        assertThat(percentOfHits(10_000, twoReadsOfEachKey)).isGreaterThan(48);
    }

    @Test
    void most_popular_keys_survive_a_scan_although_they_are_often_invalidated() {
        loop(500, 2);

        for (int scan = 1; scan <= 5; scan++) {
            int first = scan * 10_000;
            percentOfHits(3_000, i -> first + i);
            // The history has 3,000 slots, so 500 invalidations overwrite about 8 % of each other.
            assertThat(loop(500, 1)).isGreaterThan(85);
            IntStream.range(0, 500).forEach(this::invalidate);
            loop(500, 1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 500})
    void each_victim_is_present_whatever_was_removed_or_cleared(int size) {
        places = size;

        for (int round = 0; round < 20; round++) {
            for (int i = 0; i < 500; i++) {
                percentOfHits(5, read -> random.nextInt(3 * size));
                invalidate(random.nextInt(3 * size));
                order.remove(new Entry(i));
            }
            if (random.nextBoolean()) {
                order.clear();
                entries.clear();
            }
            while (!entries.isEmpty()) {
                order.remove(evict());
            }
        }
    }

    /** An unbounded search would use up the hits of all entries, and reach the only one that was not read. */
    @Test
    void the_search_among_many_popular_entries_ends_early() {
        places = 100_000;
        loop(places, 1);
        IntStream.range(0, places).filter(key -> key != 50_000).forEach(this::read);

        assertThat(evict().fingerprint).isLessThan(10_000);
    }

    /** These keys are negative, so they are in no loop. */
    private int popularKey() {
        return -(int) Math.pow(20_000, random.nextDouble());
    }

    private double loop(int keys, int passes) {
        return percentOfHits(keys * passes, i -> i % keys);
    }

    private double percentOfHits(int reads, IntUnaryOperator keyAt) {
        return 100.0 * IntStream.range(0, reads).map(keyAt).filter(this::read).count() / reads;
    }

    private boolean read(int key) {
        var entry = entries.get(key);
        if (entry != null) {
            entry.used();
            return true;
        }
        if (entries.size() == places) {
            evict();
        }
        order.add(entries.computeIfAbsent(key, Entry::new));
        return false;
    }

    private Entry evict() {
        var victim = order.victim();
        assertThat(entries.remove(victim.fingerprint)).isSameAs(victim);
        order.remove(victim);
        return victim;
    }

    private void invalidate(int key) {
        var entry = entries.remove(key);
        if (entry != null) {
            order.remove(entry);
        }
    }
}
