package io.concord.client.internal.entries;

import static org.assertj.core.api.Assertions.assertThat;

import io.concord.core.model.CodePointOrder;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SortedEntriesTest {
    @Test
    void every_version_equals_a_sorted_map_and_never_changes() {
        var random = new Random(1);
        var expected = new TreeMap<String, Integer>(CodePointOrder::compare);
        var entries = new SortedEntries<Integer>();
        for (int i = 0; i < 2_000; i++) {
            var before = entries;
            var expectedBefore = Map.copyOf(expected);
            var key = List.of("a", "\uFFFD", "\uD83D\uDE00").get(random.nextInt(3)) + random.nextInt(30);

            boolean deletes = random.nextInt(3) == 0;
            entries = deletes ? entries.without(key) : entries.with(key, i);
            expected.put(key, i);
            if (deletes) {
                expected.remove(key);
            }

            assertThat(List.copyOf(entries.entrySet())).isEqualTo(List.copyOf(expected.entrySet()));
            assertThat(expectedBefore).isEqualTo(before);
        }
    }

    @Test
    void ascending_keys_do_not_overflow_the_stack() {
        var entries = new SortedEntries<Integer>();

        for (int i = 100_000; i < 200_000; i++) {
            entries = entries.with("users/" + i, i);
        }

        assertThat(entries).hasSize(100_000).containsEntry("users/199999", 199_999);
    }
}
