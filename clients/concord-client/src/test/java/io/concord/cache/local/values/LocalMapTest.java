package io.concord.cache.local.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.cache.setup.TierSizes;
import io.concord.core.operation.Invalidated.Slot;
import io.concord.jcache.api.DropReason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LocalMapTest {
    private static final long NONE = Long.MAX_VALUE;
    private static final long SECOND = 1_000_000_000;

    private final LocalMap map = new LocalMap(100);
    /** The clock overflows during the tests. */
    private long now = Long.MAX_VALUE - 5 * SECOND;

    @Test
    void popular_entries_survive_a_scan_and_each_new_entry_is_admitted() {
        IntStream.range(0, 80).forEach(key -> put(entry(key, 1, key)));
        IntStream.range(0, 80).forEach(this::has);

        IntStream.range(80, 5_000).forEach(key -> put(entry(key, 1, key)));

        assertThat(IntStream.range(0, 80)).allMatch(this::has);
        assertThat(has(4_999)).isTrue();
        assertThat(IntStream.range(0, 5_000).filter(this::has)).hasSize(100);
        assertThat(map.drops(DropReason.SIZE)).isEqualTo(4_900);
    }

    @Test
    void a_full_budget_leaves_each_cache_its_heap_tier() {
        var budget = new TierBudget(0);
        var other = new LocalMap(100);
        map.limitTiers(new TierSizes(20, 0, 1_000), budget);
        other.limitTiers(new TierSizes(0, 50, 1_000), budget);

        for (var filled : List.of(map, other)) {
            IntStream.range(0, 80).forEach(key -> filled.put(entry(key, 1, key).weighing(10), now, old -> true));
        }

        assertThat(map.size()).isEqualTo(20);
        assertThat(other.size()).as("the heap tier and the newest entry").isEqualTo(6);
    }

    @Test
    void a_read_extends_the_time_to_idle_but_not_the_time_to_live() {
        put(expiring("alice", 10 * SECOND, 6 * SECOND));
        put(expiring("bob", NONE, 6 * SECOND));
        now += 5 * SECOND;
        assertThat(has("alice")).isTrue();

        now += 4 * SECOND;
        assertThat(has("bob")).isFalse();
        map.removeExpired(now, 10);
        assertThat(map.size()).isEqualTo(1);
        assertThat(has("alice")).isTrue();

        now += SECOND;
        assertThat(has("alice")).isFalse();
    }

    @Test
    void expired_entries_make_room_before_others_are_evicted() {
        put(expiring("alice", NONE - 1, NONE));
        IntStream.range(0, 99).forEach(key -> put(expiring(key, SECOND, NONE)));
        now += SECOND;

        assertThat(map.put(entry(98, 1, 7), now, Objects::isNull)).isTrue();
        put(entry("bob", 1, 7));

        assertThat(has("alice")).isTrue();
        assertThat(map.size()).isEqualTo(3);
        assertThat(map.drops(DropReason.EXPIRED)).isEqualTo(99);
        assertThat(map.drops(DropReason.SIZE)).isZero();
    }

    @Test
    void an_invalidated_key_is_released_although_the_application_has_changed_it() {
        var comparisons = new AtomicLong();
        record Basket(List<String> items, AtomicLong comparisons) {
            @Override
            public boolean equals(Object other) {
                comparisons.incrementAndGet();
                return other instanceof Basket basket && items.equals(basket.items);
            }

            @Override
            public int hashCode() {
                return items.hashCode();
            }
        }
        var first = new Basket(new ArrayList<>(), comparisons);
        put(entry(first, 1, 7));
        put(entry(new Basket(List.of(), comparisons), 1, 7));
        first.items().add("spade");
        comparisons.set(0);

        map.invalidate(new Slot(7, 2), DropReason.EVICTED, false);

        assertThat(has(new Basket(List.of(), comparisons))).isFalse();
        assertThat(comparisons)
                .as("comparisons with a key that is still in the map")
                .hasValue(0);
    }

    @Test
    void a_key_that_changes_before_its_put_is_refused() {
        var key = new ArrayList<String>();
        var entry = entry(key, 1, 7);
        key.add("spade");

        assertThat(put(entry)).isFalse();
    }

    @Test
    void random_changes_have_the_same_effect_as_on_a_plain_map() {
        var random = new Random(1);
        var model = new HashMap<String, LocalEntry>();
        for (int step = 0; step < 20_000; step++) {
            var key = colliding(random.nextInt(64));
            int fingerprint = random.nextInt(30);
            long stamp = step / 10 + random.nextInt(20);
            int kind = random.nextInt(100);
            if (kind == 0) {
                map.invalidateAll(stamp, DropReason.CLEARED);
                model.values().removeIf(entry -> entry.stamp() < stamp);
            } else if (kind < 20) {
                map.invalidate(new Slot(fingerprint, stamp), DropReason.EVICTED, false);
                model.values()
                        .removeIf(entry -> entry.stamp() < stamp
                                && IntStream.of(entry.fingerprints()).anyMatch(own -> own == fingerprint));
            } else if (kind < 30) {
                assertThat(map.remove(key, "another value", DropReason.EVICTED)).isFalse();
                var removed = model.remove(key);
                assertThat(map.remove(key, removed == null ? null : removed.value(), DropReason.EVICTED))
                        .isEqualTo(removed != null);
            } else {
                var entry = entry(key, stamp, fingerprint, random.nextInt(30));
                map.put(entry, now, old -> old == null || old.stamp() < stamp);
                model.merge(key, entry, (old, added) -> old.stamp() < stamp ? added : old);
            }
            var other = colliding(random.nextInt(64));
            assertThat(map.get(other, now)).isSameAs(model.get(other));
            assertThat(map.size()).isEqualTo(model.size());
        }
    }

    @Test
    void exactly_the_expired_entries_are_freed_in_any_order_of_times() {
        var random = new Random(1);
        var ends = new HashMap<Integer, Long>();
        for (int step = 0; step < 20_000; step++) {
            int key = random.nextInt(100);
            long left = random.nextLong(1, 300 * SECOND);
            var present = map.peek(key, now);
            if (present != null && random.nextBoolean()) {
                map.expireIn(present, left, now);
            } else {
                put(
                        random.nextBoolean()
                                ? expiring(key, left, NONE)
                                : entry(key, 1, key).withVariableExpiry(left));
            }
            ends.put(key, now + left);

            now += SECOND;
            map.removeExpired(now, Integer.MAX_VALUE);

            ends.values().removeIf(end -> end - now <= 0);
            assertThat(map.size()).isEqualTo(ends.size());
        }
    }

    @Test
    void each_entry_is_found_by_its_fingerprint_while_the_index_grows_and_empties() {
        var large = new LocalMap(10_000);
        var fingerprints = new Random(1).ints().distinct().limit(6_000).toArray();
        IntStream.of(fingerprints).forEach(key -> large.put(entry(key, 1, key), now, old -> true));

        IntStream.of(fingerprints).forEach(key -> large.invalidate(new Slot(key, 2), DropReason.EVICTED, false));

        assertThat(large.size()).isZero();
    }

    @Test
    void an_entry_without_weight_stays_if_only_the_weight_is_limited() {
        var weighed = new LocalMap(Integer.MAX_VALUE);
        weighed.limitWeight(10);
        weighed.put(entry("alice", 1, 7), now, old -> true);

        IntStream.range(0, 100).forEach(key -> weighed.put(entry(key, 1, key).weighing(10), now, old -> true));

        assertThat(weighed.live(now)).extracting(LocalEntry::key).containsExactlyInAnyOrder("alice", 99);
    }

    /** All these keys have one hash code. */
    private static String colliding(int number) {
        return Integer.toBinaryString(64 + number).replace("0", "Aa").replace("1", "BB");
    }

    @Test
    void no_thread_reads_an_entry_that_is_older_than_a_finished_invalidation() throws Exception {
        var begun = new AtomicLong();
        var finished = new AtomicLong();
        Callable<Boolean> caller = () -> IntStream.range(0, 10_000).allMatch(i -> {
            long stamp = begun.get();
            map.put(entry(i % 150, stamp, i, -1), now, old -> begun.get() == stamp);
            if (i % 200 == 0) {
                long next = begun.incrementAndGet();
                map.invalidate(new Slot(-1, next), DropReason.EVICTED, false);
                finished.accumulateAndGet(next, Math::max);
            }
            long oldest = finished.get();
            var found = map.get(i * 7 % 150, now);
            return found == null || found.stamp() >= oldest;
        });
        var threads = Executors.newFixedThreadPool(16);
        try {
            for (var fresh : threads.invokeAll(Collections.nCopies(16, caller))) {
                assertThat(fresh.get()).isTrue();
            }
        } finally {
            threads.shutdown();
        }

        assertThat(IntStream.range(0, 150).filter(this::has).count())
                .isEqualTo(map.size())
                .isLessThanOrEqualTo(100);
    }

    private LocalEntry entry(Object key, long stamp, int... fingerprints) {
        return new LocalEntry(key, "spade", fingerprints, stamp, now, NONE);
    }

    private LocalEntry expiring(Object key, long ttlNanos, long idleNanos) {
        return new LocalEntry(key, "spade", new int[] {7}, 1, now, ttlNanos).withTimeToIdle(idleNanos);
    }

    private boolean put(LocalEntry entry) {
        return map.put(entry, now, old -> true);
    }

    private boolean has(Object key) {
        return map.get(key, now) != null;
    }
}
