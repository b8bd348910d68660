package io.concord.cache.local.values;

import static io.concord.core.operation.Invalidated.Slot.NO_DIGEST;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChangedKeysTest {
    private static final int CHANGES = 100_000;

    private final ChangedKeys changed = new ChangedKeys();
    private final int[] keys = new Random(1).ints().distinct().limit(CHANGES).toArray();

    ChangedKeysTest() {
        IntStream.range(0, CHANGES).forEach(i -> changed.record(keys[i], i + 1, NO_DIGEST));
    }

    @Test
    void no_change_is_lost_when_its_key_is_forgotten_and_then_put() {
        assertThat(IntStream.range(0, CHANGES)).allMatch(i -> changed.isChangedSince(keys[i], i));

        changed.record(keys[0], CHANGES + 1, 7);

        assertThat(changed.isChangedSince(keys[0], 0, 7)).isTrue();
        assertThat(changed.isChangedSince(keys[0], CHANGES, 7)).isFalse();
    }

    @Test
    void ten_thousand_changes_concern_no_other_key() {
        int since = CHANGES - 10_000;

        assertThat(IntStream.range(0, since)).noneMatch(i -> changed.isChangedSince(keys[i], since));
    }
}
